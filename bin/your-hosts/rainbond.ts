import { createReadStream } from 'node:fs';
import { type Login, type RainbondConsole, signIn } from '@/e2e/smoke/ready';
import { applicationAddress } from '@/lib/cluster/entry-ports';
import { scriptFile } from '@/lib/text/script-file';
import { onHost, withForwardedPort } from './hosts';
import { patienceMs, retry } from './retry';
import { planPath, type Session } from './session';

export const applicationName = 'your-hosts';
const dataFolder = '/var/lib/postgresql/data';

export async function inRainbond<T>(session: Session, use: (rainbond: RainbondConsole) => Promise<T>): Promise<T> {
  // This route is outside /api/v1.
  const login = await session.api.get<Login>(`/..${planPath(session)}/rainbond-login`);
  return onHost(session, (host) =>
    withForwardedPort(host, applicationAddress(session.plan), 7070, async (port) =>
      use(await retry(session, () => signIn('127.0.0.1', login, port))),
    ),
  );
}

/** Replaces the application of an earlier attempt. Returns the component's alias. */
export async function deployPostgres(session: Session): Promise<string> {
  const { options, progress } = session;
  const archive = options['image-archive'];
  const image = archive ? await pushArchive(session, archive) : options.image || 'docker.io/library/postgres:17';
  return inRainbond(session, async (rainbond) => {
    const component = await rainbond.addComponent(await rainbond.createApplication(applicationName), {
      name: 'postgres',
      image,
      arch: progress.machines[0]?.architecture,
      port: 5432,
      protocol: 'tcp',
      stateful: true,
      volume: dataFolder,
      env: { POSTGRES_PASSWORD: progress.password, PGDATA: dataFolder },
    });
    session.tell(session.translate('cli.yourHosts.deploying', { image }));
    await component.deploy(patienceMs);
    return component.alias;
  });
}

async function pushArchive(session: Session, file: string): Promise<string> {
  const {
    plan: { registry },
    signal,
  } = session;
  const prefix = registry.kind === 'external' ? [registry.address, registry.namespace] : ['goodrain.me', 'slipway'];
  const image = [...prefix, `postgres:${applicationName}`].filter(Boolean).join('/');
  const script = scriptFile('bin/your-hosts/push-archive.sh', { image });
  await onHost(session, (host) =>
    host.must(script, { stdin: createReadStream(session.resolve(file)), deadlineMs: 3_600_000, signal }),
  );
  return image;
}
