import { readFile, rm, writeFile } from 'node:fs/promises';
import { zstdDecompressSync } from 'node:zlib';
import { quote } from '../../lib/text/quote';
import { scriptFile } from '../../lib/text/script-file';
import { type LabFacts, lab } from '../testing/lab';
import { mysql } from '../testing/rainbond';

/** One lab host runs the load balancer, MySQL and the registry. The last two have the same login. */
export const services = mysql;
export const serviceAddress = ({ vip }: LabFacts): string => vip.replace(/\d+$/, '14');

/** The services are configured from the manual's own examples. */
async function example(language: 'haproxy' | 'sql'): Promise<string> {
  const page = 'docs/en/install/external-services.md';
  const [, block] = new RegExp(`\`\`\`${language}\n([^\`]+)`).exec(await readFile(page, 'utf8')) ?? [];
  if (!block) throw new Error(`${page} has no ${language} example`);
  return block;
}

async function startBalancer({ vip }: LabFacts): Promise<void> {
  const config = (await example('haproxy')).replaceAll('10.0.0.', vip.replace(/\d+$/, ''));
  // Installs HAProxy without starting it.
  await lab.run('service', services.node, 'balancer', 'closed');
  const file = '/etc/lab-balancer.cfg';
  await lab.ssh(
    services.node,
    `printf %s ${quote(config)} > ${file} && haproxy -c -f ${file} && systemd-run -q --unit=lab-balancer haproxy -db -f ${file}`,
  );
}

async function startRealMysql({ bundle }: LabFacts): Promise<void> {
  const shared = `${process.env.LAB_DIR ?? '.lab'}/shared/mysql.tar`;
  await writeFile(shared, zstdDecompressSync(await readFile(`${bundle}/images/mysql-group.tar.zst`)));
  const statements = (await example('sql')).replace('PASSWORD', () => services.password.replace(/['\\]/g, '$&$&'));
  const archive = '/srv/shared/mysql.tar';
  await lab.ssh(services.node, scriptFile('e2e/external-services/mysql.sh', { archive, statements }));
  await rm(shared);
}

/** Starts the three services and returns the registry's CA. */
export async function startServices(facts: LabFacts): Promise<string> {
  const packaged = startBalancer(facts).then(() => lab.run('service', services.node, 'registry', 'good'));
  await Promise.all([packaged, startRealMysql(facts)]);
  return lab.ssh(services.node, 'cat /var/lib/lab-registry/ca.pem');
}

export const queryMysql = (sql: string): Promise<string> =>
  lab.ssh(services.node, `/opt/lab-mysql/usr/bin/mysql --no-defaults -S /opt/lab-mysql/socket -Ne ${quote(sql)}`);

/** Requests a port of the load balancer from its loopback address, which isn't an allowed source. '' means rejected. */
export const statusLineForOutsider = (port: number): Promise<string> =>
  lab.ssh(
    services.node,
    `timeout 20 bash -c 'exec 3<> /dev/tcp/127.0.0.1/${port}; printf "GET / HTTP/1.0\\r\\n\\r\\n" >&3; head -n 1 <&3' || true`,
  );
