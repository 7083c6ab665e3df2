import { z } from 'zod';
import type { RunView } from '@/lib/runs/view';
import { addressOf, type Operation, type Outcome } from '../operation';

/** Migrates a Rainbond console from Docker into the cluster, or rolls that back. */
export const migrateConsole = {
  name: 'migrate-console',
  permission: 'run:start',
  /** Defaults follow the Rainbond documentation. */
  form: z.object({
    /** The host that runs the container; '' selects the first host with SSH credentials. */
    host: z.string().max(253).default(''),
    /** Must be a valid Docker container name. */
    container: z
      .string()
      .max(128)
      .regex(/^[a-zA-Z0-9][a-zA-Z0-9_.-]*$/)
      .default('rainbond-allinone'),
    /** Absolute path of the folder with the container's data on that host. */
    data: z
      .string()
      .max(400)
      .regex(/^(\/[a-zA-Z0-9_.@+-]+)+$/)
      .default('/root/rainbonddata'),
    /** Gateway port of the migrated Rainbond console. */
    port: z
      .string()
      .regex(/^[1-9]\d{0,4}$/)
      .refine((text) => Number(text) <= 65_535)
      .default('7071'),
    to: z.enum(['move', 'back']).default('move'),
  }),
  danger: 'typed',
  page: 'console',
  back: '?section=rainbond',
  outcome: consoleMoved,
} satisfies Operation;

/** Port of a Rainbond console that runs in Docker. */
const dockerPort = '7070';

/**
 * Derives the Rainbond console's URL, the retained container and folder, and the link to the reverse migration from the
 * run's steps.
 */
function consoleMoved({ planId, steps, hosts }: Pick<RunView, 'planId' | 'steps' | 'hosts'>): Outcome {
  const back = steps.some(({ action }) => action === 'console-start-old');
  // Apart from the access check, the first step runs on the Docker host.
  const first = steps.find(({ action }) => action !== 'console-access');
  const { container = '', dataFolder = '', port = '', address = '' } = first?.title.values ?? {};
  const host = first?.host ?? '';
  const oldAddress = hosts.find(({ name }) => name === host)?.address ?? host;
  const form = { host, container, data: dataFolder, port, to: back ? 'move' : 'back' };
  return {
    values: {
      ...{ to: back ? 'back' : 'move', container, host, folder: dataFolder },
      url: back ? httpUrl(oldAddress, dockerPort) : httpUrl(address, port),
    },
    next: addressOf(migrateConsole, planId, form),
  };
}

function httpUrl(address: string, port: string): string {
  return `http://${address.includes(':') ? `[${address}]` : address}:${port}`;
}
