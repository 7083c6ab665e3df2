import path from 'node:path';
import { snapshotsFolder } from '@/lib/store/snapshots';
import { HostFailure } from '../ports/hosts-port';
import type { StepContext } from './step-context';
import { StepFailure } from './step-failure';
import { trackTransferProgress } from './upload-progress';

/** Uploads the step's files from the bundle or download cache to its host, then moves to `acting`. */
export async function uploadStep(context: StepContext): Promise<void> {
  const { drive, step, signal } = context;
  const { downloads } = drive.engine;
  const [folder, uploads] = step.uploads.every(({ kept }) => kept)
    ? [snapshotsFolder(), step.uploads]
    : drive.online
      ? [downloads.folder, step.uploads.map((upload) => ({ ...upload, artifact: downloads.sourceOf(upload) }))]
      : [drive.bundleFolder, step.uploads];
  for (const upload of uploads)
    if (!staysInside(folder, upload.artifact))
      throw new StepFailure('upload', 'outside-bundle', { command: upload.artifact });

  const progress = trackTransferProgress(context);
  let at = step.uploads[0]?.artifact ?? '';
  const copy = () =>
    context
      .patiently(() =>
        drive.hosts.upload(step.host, uploads, {
          folder,
          signal,
          onFile: ({ path: target, artifact }) => {
            at = step.uploads.find((upload) => upload.path === target)?.artifact ?? artifact;
          },
          onProgress: progress.note,
        }),
      )
      .catch((error: unknown) => {
        if (error instanceof HostFailure && !error.retryable && !signal.aborted && error.code !== 'fenced')
          throw new StepFailure('upload', error.code, { command: at }, error);
        throw error;
      });
  const paths = uploads.map((upload) => upload.path);
  // Acquire the file locks first, so that a waiting step doesn't occupy an upload slot.
  await drive.fileLocks.with(signal, step.host, paths, () =>
    drive.uploads.with(signal, drive.urgencyOf(step.id), copy),
  );
  await progress.end(step.uploads.reduce((total, { sizeBytes }) => total + sizeBytes, 0));
  await context.move('acting');
}

/** Whether a relative path resolves to a location inside the folder. */
function staysInside(folder: string, artifact: string): boolean {
  if (folder === '' || artifact === '' || artifact.includes('\0') || path.isAbsolute(artifact)) return false;
  const relative = path.relative(folder, path.resolve(folder, artifact));
  return relative !== '' && relative !== '..' && !relative.startsWith(`..${path.sep}`) && !path.isAbsolute(relative);
}
