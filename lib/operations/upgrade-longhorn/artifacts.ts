import type { ArtifactList } from '@/lib/artifacts/artifact-list';
import { listArtifacts } from '@/lib/artifacts/list-artifacts';
import { type LonghornRelease, releaseOf } from '@/lib/modules/storage/longhorn/release';
import type { FactsByHost } from '@/lib/plan/facts';
import { withVersions } from '@/lib/plan/releases/with-versions';
import type { Plan } from '@/lib/plan/schema';

/** Only the manifest and images of this release. */
export function longhornArtifacts(plan: Plan, facts: FactsByHost, release: LonghornRelease): ArtifactList {
  const { manifest, images } = releaseOf({ release });
  const all = listArtifacts(withVersions(plan, { storage: release }), facts);
  return {
    files: all.files.filter(({ path }) => path === manifest.path),
    images: all.images.filter(({ name }) => images.includes(name)),
    packages: [],
  };
}
