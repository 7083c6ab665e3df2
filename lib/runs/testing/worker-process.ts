import { Pool } from 'pg';
import { startQueue } from '../worker/queue';
import { startRunQueueWorker } from '../worker/work-queue';
import { FakeHosts } from './fake-hosts';
import { testEngine } from './index';

/** A test worker process with in-memory hosts whose scripts never finish. Runs until it is killed. */
const url = process.argv[2] ?? '';
const hosts = new FakeHosts();
hosts.on = (point, _host, step) => {
  if (point === 'start') hosts.behaviours.set(step, { until: new Promise<void>(() => {}) });
  if (point === 'follow') process.stdout.write('acting\n');
};
await startRunQueueWorker({
  boss: await startQueue(url),
  url,
  engine: testEngine(new Pool({ connectionString: url, max: 4 }), hosts),
});
process.stdout.write('working\n');
