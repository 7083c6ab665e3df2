import type { HostConnection } from '@/lib/hosts/connection';
import { withStrictMode } from '@/lib/runs/ports/hosts-port';
import type { SavedPart } from '../manifest';
import type { Access } from '../restic';
import type { HostShell } from '../volumes/host';
import { loadOnHost, saveOnHost } from '../volumes/transfer';

export const sshShell =
  (connection: HostConnection): HostShell =>
  async (script, { onData, ...options }) => {
    let stderr = '';
    const onStderr = (chunk: Buffer) => {
      stderr += chunk;
    };
    const { exitCode } = await connection.stream(script, {
      ...options,
      deadlineMs: 3600_000,
      onStdout: onData,
      onStderr,
    });
    return { exitCode: exitCode ?? -1, stderr };
  };

/**
 * Runs folder transfers for one part named `data`, without the run engine. Scripts start in `folder`, and a script
 * failure is thrown.
 */
export function folderTransfers(access: Access, shell: HostShell, folder: string) {
  const transfer = (script: string) => ({
    ...{ access, shell, script: withStrictMode(`cd ${folder}\n${script}`) },
    source: { artifacts: { kind: 'bundle' as const, folder: '/none' } },
  });
  return {
    transfer,
    /** `sent`: bytes between restic and Slipway, in both directions. */
    async save(script: string, parent?: SavedPart): Promise<SavedPart & { sent: number }> {
      let sent = 0;
      const onBytes = (bytes: number) => {
        sent += bytes;
      };
      const { saved, stderr } = await saveOnHost(
        { ...transfer(script), onBytes },
        { parts: { data: parent?.snapshot }, tags: ['test'] },
      );
      if (!saved.data) throw new Error(`the script failed: ${stderr}`);
      return { ...saved.data, sent };
    },
    async load(script: string, part: SavedPart): Promise<string> {
      const { exitCode, stderr } = await loadOnHost(transfer(script), part);
      if (exitCode !== 0) throw new Error(`the script failed: ${stderr}`);
      return stderr;
    },
  };
}
