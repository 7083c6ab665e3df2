import type { ActionResult } from '@/lib/auth/action';

/** Uploads an etcd snapshot, using the file's modification time as the snapshot time. */
export async function uploadSnapshot(planId: string, file: File): Promise<ActionResult<null>> {
  const answer = await fetch(`/plans/${planId}/snapshots/upload?at=${file.lastModified}`, {
    method: 'POST',
    headers: { 'content-type': 'application/octet-stream' },
    body: file,
  });
  if (answer.ok) return { ok: true, data: null };
  // The response may not be JSON if a proxy rejected the upload, for example for its size.
  const { error: code = 'upload-failed', message: _, ...values } = await answer.json().catch(() => ({}));
  return { ok: false, error: { code, values } };
}
