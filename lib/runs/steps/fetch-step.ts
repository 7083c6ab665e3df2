import { DownloadFailure } from '../ports/downloads-port';
import type { StepContext } from './step-context';
import { StepFailure } from './step-failure';
import { trackTransferProgress } from './upload-progress';

const megabytes = (bytes: number) => `${(bytes / 1_000_000).toFixed(1)} MB`;

/** Downloads the step's files to Slipway. Checksums are checked during download, so no verification follows. */
export async function fetchStep(context: StepContext): Promise<void> {
  const { drive, step, signal } = context;
  const { downloads } = drive.engine;
  const files = step.downloads ?? [];
  if (context.state === 'observing') {
    const missing = await downloads.missing(files);
    if (missing.length > 0) return context.move('uploading');
    await context.say('all files are already downloaded');
    await drive.log.flush();
    return context.move('satisfied');
  }
  const progress = trackTransferProgress(context);
  await drive.downloads.with(signal, drive.urgencyOf(step.id), () =>
    downloads
      .fetch(files, {
        planId: drive.planId,
        planRevision: drive.planRevision,
        signal,
        onProgress: progress.note,
        onFile: ({ path, url, sizeBytes }) =>
          void context.say(`${path}, ${megabytes(sizeBytes)}, ${new URL(url).host}`).catch(() => {}),
        onSlow: ({ path, url, bytesPerSecond, left }) => {
          const speed = `${path}: ${new URL(url).host} sends only ${(bytesPerSecond / 1000).toFixed(1)} kB/s`;
          void context
            .say(`${speed}, ${left ? 'trying the next source' : 'and no other source has it'}`)
            .catch(() => {});
        },
      })
      .catch((error: unknown) => {
        if (!(error instanceof DownloadFailure)) throw error;
        throw new StepFailure('download', 'sources', { sources: error.sources }, error);
      }),
  );
  await progress.end(files.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0));
  await drive.log.flush();
  await context.move('succeeded');
}
