import { route } from '@/lib/auth/route';
import { logText, riskLines } from '@/lib/runs/logs/log-text';
import { acceptedRisksOf, linesAfter, runView } from '@/lib/runs/runs';

type Context = { params: Promise<{ runId: string }> };

/** Lines read from the database at a time. */
const page = 5000;

/** Streams the run's stored log as text, so that a slow client buffers only one page in memory. */
export const GET = route('run:read', async (_request: Request, { params }: Context) => {
  const { runId } = await params;
  const view = await runView(runId);
  if (!view) return Response.json({ error: 'no-such-run' }, { status: 404 });
  const risks = riskLines(await acceptedRisksOf(runId));
  const encoder = new TextEncoder();
  let after = 0;
  const body = new ReadableStream<Uint8Array>({
    start(controller) {
      if (risks.length > 0) controller.enqueue(encoder.encode(logText(risks)));
    },
    async pull(controller) {
      const lines = await linesAfter(runId, after, page);
      const last = lines.at(-1);
      if (last) {
        after = last.seq;
        controller.enqueue(encoder.encode(logText(lines)));
      }
      if (lines.length < page) controller.close();
    },
  });
  const name = `${view.planName.replaceAll(/[^\w.-]/g, '_')}-run-${view.number}.log`;
  return new Response(body, {
    headers: {
      'content-type': 'text/plain; charset=utf-8',
      'content-disposition': `attachment; filename="${name}"`,
      'cache-control': 'no-store',
    },
  });
});
