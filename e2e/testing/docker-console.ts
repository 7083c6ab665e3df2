import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { expect } from '@playwright/test';
import type { Login } from '../smoke/ready';
import { lab } from './lab';

/** The real Rainbond console with SQLite, in Debian's Docker engine on a lab host. */

export const container = 'rainbond-allinone';
const image = 'registry.cn-hangzhou.aliyuncs.com/goodrain/rainbond:v6.9.3-release';
const shared = `${process.env.LAB_DIR ?? '.lab'}/shared`;

/** The ConfigMap region-config. */
type RegionConfig = { data: Record<string, string>; binaryData: Record<string, string> };

/** Installs Docker and loads only the console from the archive of all Rainbond images. */
export async function installDocker(node: string): Promise<void> {
  await lab.run('install', node, 'docker.io', 'zstd');
  await copyFile(`${process.env.LAB_RAINBOND_SOURCE}/images/rainbond-6.9.3.tar.zst`, `${shared}/console.tar.zst`);
  const extract = 'tar -xf /srv/shared/console.tar.zst --occurrence';
  const all: { RepoTags: string[]; Config: string; Layers: string[] }[] = JSON.parse(
    await lab.ssh(node, `${extract} -O manifest.json`),
  );
  const manifest = all.filter(({ RepoTags }) => RepoTags.includes(image));
  await lab.ssh(
    node,
    `set -e; mkdir -p /root/image; cd /root/image
${extract} ${manifest.flatMap(({ Config, Layers }) => [Config, ...Layers]).join(' ')}
echo '${JSON.stringify(manifest)}' > manifest.json
tar -c . | docker load
rm -r /root/image /srv/shared/console.tar.zst`,
  );
}

/** Starts a new console that manages the region through its entry address, and registers the administrator. */
export async function startDockerConsole(
  { name, address }: { name: string; address: string },
  { data, binaryData }: RegionConfig,
  { user, password }: Login,
): Promise<void> {
  await mkdir(`${shared}/region`, { recursive: true });
  for (const [file, content] of Object.entries(binaryData))
    await writeFile(`${shared}/region/${file}`, content, 'base64');
  // The lab's image has incomplete migration files, which upstream's build omits. The operator mounts over them too.
  await lab.ssh(
    name,
    `docker rm -f ${container}; rm -rf /root/rainbonddata /root/migrations
docker run -d --name ${container} --restart always -p 7070:7070 -v /root/rainbonddata:/app/data -v /root/migrations:/app/ui/console/migrations \
  -v /srv/shared/region:/app/region/ssl -e REGION_URL=${data.apiAddress} -e REGION_HTTP_DOMAIN=${data.defaultDomainSuffix} \
  -e REGION_TCP_DOMAIN=${data.defaultTCPHost} -e WORKERS=1 -e DISABLE_DEFAULT_APP_MARKET=true -e RAINBOND_TELEMETRY_DISABLED=true \
  -e FIRST_DEPLOY_REPORT_URL=http://127.0.0.1:9/ -e DISABLE_FIRST_DEPLOY_SWEEPER=1 ${image}`,
  );
  const api = `http://${address}:7070/console`;
  const status = () => fetch(`${api}/config/info`).then((response) => response.status, String);
  await expect.poll(status, { timeout: 300_000, intervals: [2000] }).toBe(200);
  // The entrypoint skips this in an image without the sqlite3 program.
  await lab.ssh(name, `docker exec ${container} python default_region_sqlite.py > /dev/null`);
  const account = { user_name: user, email: `${user}@example.test`, password, password_repeat: password };
  const response = await fetch(`${api}/users/register`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ ...account, enter_name: '示例企业' }),
  });
  expect(response.status, await response.text()).toBe(200);
}
