import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { samplePlan } from '@/lib/plan/samples';
import { insertPlan } from '@/lib/runs/testing';
import { unseal } from '@/lib/store/seal';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { scriptFile } from '@/lib/text/script-file';
import { recordPassword } from './rainbond-password';

const password = `a&b=c+ 100% "密\\码' $(id)`;
let gatewaysDown = 0;
const server = createServer(async (request, response) => {
  const body = await text(request);
  const sent = body.startsWith('{') ? JSON.parse(body).password : new URLSearchParams(body).get('password');
  const code = sent === password ? 200 : 400;
  response.writeHead(code).end(JSON.stringify({ code, data: { bean: { token: 'accepted' } } }));
});
const port = () => (server.address() as AddressInfo).port;

vi.mock('./installed', () => ({ madeCluster: async () => ({ installed: { plan: samplePlan() } }) }));
vi.mock('./rainbond-login', () => ({ rainbondLogin: async () => ({ user: 'admin' }) }));
vi.mock('./open-reader', () => ({ hostsOf: () => ({ close: async () => {} }) }));
vi.mock('./control-plane-route', () => ({
  routeOf: () => ({
    to: async () => (gatewaysDown-- > 0 ? Promise.reject(new Error('no route')) : connect(port(), '127.0.0.1')),
  }),
}));

let database: TestDatabase;
beforeAll(async () => {
  database = await testDatabase();
  await insertPlan(database.pool, 'prod');
  await once(server.listen(0, '127.0.0.1'), 'listening');
});
afterAll(async () => {
  server.close();
  await database.close();
});

test('stores only a password that the Rainbond console accepts, even with one gateway down', async () => {
  gatewaysDown = 1;
  await recordPassword('prod', password);
  await expect(recordPassword('prod', 'mistyped')).rejects.toThrow('rainbond-password-refused');
  gatewaysDown = Infinity;
  await expect(recordPassword('prod', 'untested')).rejects.toThrow('rainbond-console-unavailable');
  const secrets = await database.db.planSecret.findMany();
  expect(secrets.map(({ sealed }) => unseal(sealed))).toEqual([password]);
});

test('the install registers and signs in with a stored password that contains special characters', async () => {
  const script = `${scriptFile('lib/runbook/rainbond/console/administrator.sh', { console_url: `http://127.0.0.1:${port()}`, administrator: 'admin' })}
console_setting() { echo false; }
file=$(mktemp) && printf '%s\\n' "$1" > "$file"
set_up_accounts "$file" || true
echo "$token"`;
  const { stdout } = await promisify(execFile)('bash', ['-c', script, 'test', password], {
    env: { ...process.env, LC_ALL: 'C.UTF-8' },
  });
  expect(stdout).toBe('accepted\n');
});
