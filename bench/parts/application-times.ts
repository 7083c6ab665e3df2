import { listPage } from '@/components/applications/list-page';
import { componentsOf } from '@/lib/cluster/applications/components-of';
import { summaryOf } from '@/lib/cluster/applications/summary';
import { chainedSamples, readingsOf } from '@/lib/cluster/applications/testing';
import { largePlan } from './large-plan';
import { median } from './statistics';

const plan = largePlan(30);

/** Median CPU milliseconds from Kubernetes objects to the first page of the Applications tab, on 30 hosts. */
export function applicationsTime(workloads: number): number {
  const samples = chainedSamples(
    workloads,
    plan.hosts.map(({ name }) => name),
  );
  const routes = samples.map(({ name = '' }) => ({
    namespace: 'shop',
    selector: { name },
    urls: [`http://${name}.example/`],
  }));
  const times = Array.from({ length: 15 }, () => {
    const before = process.cpuUsage();
    const components = componentsOf(plan, { ...readingsOf(plan, samples), routes });
    summaryOf(components);
    listPage(
      components.map((component) => ({ ...component, backups: [] })),
      {},
    );
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1000;
  });
  return median(times);
}
