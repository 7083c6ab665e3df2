import { expect, type Page } from '@playwright/test';
import { lossOf } from '../../lib/cluster/applications/affected';
import { type Component, fullName, type Outcome } from '../../lib/cluster/applications/component';
import { planAddress } from '../testing/journey';
import { saveScreenshot } from '../testing/looks';

/** The failover tests verify each outcome independently of Slipway. */
const expected = {
  // Its front page keeps running, but its orders wait for PostgreSQL.
  'orders-web': 'needs-person',
  'shop-server': 'returns',
  'orders-postgres': 'needs-person',
  notes: 'loses-data',
} satisfies Record<string, Outcome>;
type Workload = keyof typeof expected;

/** Excludes shop-server, which may recover before Slipway reports the host failure. */
const stopped: Workload[] = ['orders-postgres', 'notes'];
/** Omits the team name, which changes once Slipway has read the Rainbond console's database. */
const shortName = (component: Component) => fullName({ ...component, team: '' });
const patiently = { timeout: 5 * 60_000, intervals: [2_000] };

/** Waits until each workload runs with a pod on `host`, and records what Slipway predicts for the loss of that host. */
export async function recordPredictions(page: Page, host: string) {
  const plan = planAddress(page);
  async function read(): Promise<Component[]> {
    const answer = await page.request.get(`${plan.replace('/plans/', '/api/v1/plans/')}/applications`);
    expect(answer.status(), await answer.text()).toBe(200);
    return (await answer.json()).components;
  }
  let recorded: Component[] = [];
  function find(workload: string, components = recorded): Component {
    const found = components.find(({ name }) => name === workload);
    if (!found) throw new Error(`${workload} is not among: ${components.map(({ id }) => id).join(', ')}`);
    return found;
  }
  async function show(tab: string, workloads: string[], text: (component: Component) => string, name: string) {
    await page.goto(`${plan}/${tab}`);
    for (const each of workloads) await expect(page.getByRole('main')).toContainText(text(find(each)));
    await saveScreenshot(page, `lab-${name}-en-light`, { fullPage: true });
  }
  const showTab = (name: string) =>
    show('cluster/applications', Object.keys(expected), ({ component }) => component, name);

  await expect(async () => {
    recorded = await read();
    for (const [workload, outcome] of Object.entries(expected)) {
      const component = find(workload);
      const found = [component.state, component.hosts.includes(host), lossOf(component, [host]).outcome];
      expect(found, JSON.stringify(component)).toEqual(['running', true, outcome]);
    }
  }).toPass(patiently);
  await showTab('applications');

  return {
    stoppedNames: stopped.map((each) => shortName(find(each))),
    async expectStoppedShown(): Promise<void> {
      await show('cluster', stopped, (component) => `${shortName(component)}: down`, 'applications-overview');
      await expect(async () => {
        const now = await read();
        for (const workload of Object.keys(expected) as Workload[])
          expect(find(workload, now).state === 'down', workload).toBe(stopped.includes(workload));
        expect(find('orders-web', now).blockedBy?.id).toBe(find('orders-postgres').id);
      }).toPass(patiently);
      await showTab('applications-host-lost');
    },
    /** Durations depend on the machine, so they are logged but not asserted. */
    print(workload: Workload, measuredMs: number | null): void {
      const { outcome, seconds, reasons } = lossOf(find(workload), [host]);
      const predicted = `${outcome}${seconds === null ? '' : `, ${seconds} s`} (${reasons.join(', ')})`;
      const measured = measuredMs === null ? 'no recovery' : `${(measuredMs / 1000).toFixed(1)} s`;
      console.log(`${fullName(find(workload))}: predicted ${predicted}; measured ${measured}`);
    },
  };
}
