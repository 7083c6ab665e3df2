import { readFile } from 'node:fs/promises';
import { request } from 'node:https';
import { parse } from 'yaml';
import { lab } from './lab';
import { startContinuousWriter, type Writer } from './writer';

type Kubeconfig = {
  clusters: [{ cluster: { server: string; 'certificate-authority-data': string } }];
  users: [{ user: { token?: string; 'client-certificate-data'?: string; 'client-key-data'?: string } }];
};

/**
 * Creates ConfigMaps through the API's virtual IP until `stop` is called.
 *
 * @param file path of a personal or admin kubeconfig
 * @param node a control plane that survives the test
 */
export async function startWriting(file: string, node = 'node1', pauseMs = 500): Promise<Writer> {
  const { clusters, users }: Kubeconfig = parse(await readFile(file, 'utf8'));
  const [{ cluster }] = clusters;
  const [{ user }] = users;
  const [ca, cert, key] = [
    cluster['certificate-authority-data'],
    user['client-certificate-data'],
    user['client-key-data'],
  ].map((text) => text && Buffer.from(text, 'base64'));
  const run = Date.now().toString(36);
  const post = (name: string) =>
    new Promise<boolean>((resolve) => {
      const url = `${cluster.server}/api/v1/namespaces/default/configmaps`;
      const options = {
        ca,
        cert,
        key,
        method: 'POST',
        agent: false,
        timeout: 2000,
        headers: { 'Content-Type': 'application/json', ...(user.token && { Authorization: `Bearer ${user.token}` }) },
      };
      const asking = request(url, options, (answer) => {
        answer.resume();
        resolve(answer.statusCode === 201);
      });
      asking.on('timeout', () => asking.destroy());
      asking.on('error', () => resolve(false));
      asking.end(JSON.stringify({ metadata: { name, labels: { written: run } } }));
    });
  return startContinuousWriter(pauseMs, {
    write: (id) => post(`written-${run}-${id}`),
    async collect() {
      const there = await lab.kubectl(node, `get configmaps -l written=${run} -o name`);
      const ids = (there.match(/\d+$/gm) ?? []).map(Number);
      // kubectl would delete only five objects per second, and one request for all can exceed the server's timeout.
      const batch = `/api/v1/namespaces/default/configmaps?labelSelector=written=${run}&limit=200`;
      for (let left = ids.length; left > 0; left -= 200) await lab.kubectl(node, `delete --raw '${batch}' > /dev/null`);
      return ids;
    },
  });
}
