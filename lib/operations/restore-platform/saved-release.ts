import { releaseImages } from '@/lib/modules/rainbond/6.x/traits';
import { imageName } from '@/lib/plan/images/rainbond-images';
import { isAtLeast } from '@/lib/plan/releases/version';
import { withRelease } from '@/lib/plan/releases/with-release';
import type { Plan } from '@/lib/plan/schema';
import { isFailure } from '@/lib/recovery/failure';
import type { Manifest } from '@/lib/recovery/manifest';
import type { SavedObject } from '@/lib/recovery/objects';
import type { Repository } from '@/lib/recovery/repository';
import { readObjects } from './saved-objects';

/** Extracts the Rainbond release from an image reference or tag. */
export const releaseOfTag = (text: string): string | undefined => /(?:^|:)v?(\d+\.\d+\.\d+)[^:/]*$/.exec(text)?.[1];

/**
 * The release to which Rainbond had upgraded itself; undefined if it hadn't. Its upgrade button changes only the components' images, so
 * older manifests name the release that Slipway installed. The newest component counts, because it may have migrated the databases.
 */
export function selfUpgradedRelease(objects: SavedObject[]): string | undefined {
  const installed = releaseOfTag(String(objects.find(({ kind }) => kind === 'RainbondCluster')?.spec?.installVersion));
  const [newest] = objects
    .flatMap(({ kind, spec }) => (kind === 'RbdComponent' ? String(spec?.image) : []))
    .filter((image) => releaseImages.includes(imageName(image)))
    .flatMap((image) => releaseOfTag(image) ?? [])
    .toSorted((a, b) => (isAtLeast(a, b) ? -1 : 1));
  return newest && !(installed && isAtLeast(installed, newest)) ? newest : undefined;
}

/** Whether the backup has a Rainbond console that the plan lacks, as after a move from Docker. */
export const lacksSavedConsole = ({ rainbond }: Plan, objects: SavedObject[]): boolean =>
  rainbond.kind !== 'none' &&
  !rainbond.console &&
  objects.some(({ kind, metadata }) => kind === 'RbdComponent' && metadata.name === 'rbd-app-ui');

/** A backup's plan with the release and the console that the cluster ran. Damaged objects are reported by the review, where another backup can be chosen. */
export async function withSavedRelease(
  plan: Plan,
  repository: Repository,
  backup: Pick<Manifest, 'parts'>,
): Promise<Plan> {
  const objects = await readObjects(repository, backup).catch((error: unknown) =>
    isFailure(error, 'backup-damaged') ? [] : Promise.reject(error),
  );
  const release = selfUpgradedRelease(objects);
  const saved = structuredClone(plan);
  // A moved console has one replica, which suits every release and storage.
  if (lacksSavedConsole(plan, objects)) Object.assign(saved.rainbond, { console: true, consoleReplicas: 1 });
  return release ? withRelease(saved, release) : saved;
}
