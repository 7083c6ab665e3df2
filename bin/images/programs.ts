import { listArtifacts } from '@/lib/artifacts/list-artifacts';
import { planSchema } from '@/lib/plan/schema';
import { goldenInput } from '@/lib/runbook/testing';
import { templateCase } from '@/lib/runbook/testing/cases';

export type Requirements = {
  /** Programs that the image's `sh` must find, separated by spaces. */
  programs?: string;
  /** Commands that must succeed. They need no shell. */
  commands?: string[][];
};

/** Test pods use any of the images that probe-image.sh can choose. */
const inTestPods = 'cat dd grep nc sleep sync timeout';

/** What our scripts and manifests run in containers, by the end of the image's repository name. */
const required: Record<string, Requirements> = {
  'library/mysql': {
    programs: 'bash cat chown date gzip mkdir mv mysql mysqld mysqldump rm sed sha256sum sleep stat tee timeout touch',
  },
  'library/haproxy': { programs: 'bash haproxy sleep', commands: [['perl', '-MIO::Socket::INET', '-e', '1']] },
  etcd: {
    commands: [
      ['/usr/local/bin/etcd', '--version'],
      ['/usr/local/bin/etcdutl', 'version'],
    ],
  },
  flannel: { programs: inTestPods },
  'kube-network-policies': { commands: [['/bin/netpol', '-h']] },
  alpine: { programs: `${inTestPods} chmod chown find head rmdir stat` },
  rainbond: { programs: 'mysql python python3 sleep tar timeout' },
  'rbd-chaos': { programs: 'awk cp df head ls mkdir mktemp mv rm sort stat' },
  'rbd-db': { programs: 'grep mysql mysqldump stat' },
  'rook/ceph': { programs: 'ceph' },
};

/** The images of the first template, and of a variant with the built-in database and Ceph. */
function defaultImages(): string[] {
  const { plan, facts } = goldenInput(templateCase);
  const { storage } = goldenInput('ceph').plan;
  const variant = planSchema.parse({ ...plan, storage, database: { kind: 'built-in' } });
  return [plan, variant].flatMap((each) => listArtifacts(each, facts).images.map(({ name }) => name));
}

/** @throws Error if a table entry matches no image, so that a renamed image can't go unchecked */
export function imageRequirements(images = defaultImages()): Map<string, Requirements> {
  return new Map(
    Object.entries(required).flatMap(([repository, requirements]) => {
      const found = images.filter((image) => image.includes(`/${repository}:`));
      if (found.length === 0) throw new Error(`No plan uses the image ${repository}. Update bin/images/programs.ts`);
      return found.map((image) => [image, requirements] as const);
    }),
  );
}

/** The commands to run in a container. Each fails if a requirement isn't met. */
export function checkCommands({ programs, commands = [] }: Requirements): string[][] {
  const find = 'code=0; for name; do command -v "$name" || { echo "$name is missing" >&2; code=1; }; done; exit $code';
  return programs ? [['sh', '-c', find, 'sh', ...programs.split(' ')], ...commands] : commands;
}
