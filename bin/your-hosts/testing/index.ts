import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Api } from '@/cli/apply/api-client';
import { testContext } from '@/cli/testing';
import { templateFile } from '@/lib/plan/template-file';
import { readInput } from '../input';
import { readProgress } from '../progress';
import type { Session } from '../session';

export const answers = { hosts: ['127.0.0.1', '127.0.0.2', '127.0.0.3'], api: '127.0.0.4', application: '127.0.0.5' };
export const planText = templateFile('trial', 'rainbond-three-hosts', answers);
export const password = 'ssh-password';
export const files = ['plan.yaml', '--secrets', 'secrets.yaml'];

export function inputFolder(plan = planText): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'your-hosts-'));
  writeFileSync(path.join(folder, 'plan.yaml'), plan);
  writeFileSync(path.join(folder, 'secrets.yaml'), `ops: { password: ${password} }`, { mode: 0o600 });
  return folder;
}

/** A confirmed session whose API answers from `routes`, keyed like `GET /plans`. `sent` lists its write requests. */
export async function testSession(routes: Record<string, unknown>, folder = inputFolder()) {
  const context = await testContext(folder);
  const input = await readInput(context, files, async () => 'trial');
  const sent: string[] = [];
  const api: Api = {
    url: '',
    get: async (address) => routes[`GET ${address}`] as never,
    async send(method, address) {
      sent.push(`${method} ${address}`);
      return routes[`${method} ${address}`] as never;
    },
    pause: () => Promise.reject(new Error('unexpected wait')),
  };
  const session: Session = {
    ...context,
    ...input,
    api,
    signal: context.interrupted(),
    progress: readProgress(context, input.folder),
  };
  return { ...session, sent };
}
