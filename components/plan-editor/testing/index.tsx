import { screen } from '@testing-library/react';
import {
  type Appearance,
  button,
  fill,
  mount,
  query,
  route,
  unexpectedAction,
  user,
} from '@/components/ui/testing/dom';
import { type Plan, planSchema } from '@/lib/plan/schema';
import { PlanEditor } from '../plan-editor';

/** Mounts the editor. `saved` waits for the autosave and returns the plan that the server would have received. */
export function openEditor(plan: Plan, appearance?: Appearance): { saved: () => Promise<Plan> } {
  let stored = plan;
  // The editor restores unsaved edits by plan ID, which would carry them into the next test.
  route.planId = crypto.randomUUID();
  mount(
    <PlanEditor
      planId={route.planId}
      plan={plan}
      installed={null}
      revision={1}
      savedAt={Date.now()}
      facts={{}}
      bundle={null}
      preflight={{ findings: [], covered: {} }}
      credentials={[]}
      readOnly={false}
      person="Olga Owner"
      checkHostUrl="/check-host"
      scanHostsUrl="/scan-hosts"
      measureSourcesUrl="/measure-sources"
      actions={{
        async savePlan(input) {
          stored = planSchema.parse(input.plan);
          return { ok: true, data: { kind: 'saved', revision: input.baseRevision + 1, savedAt: Date.now() } };
        },
        readBundle: unexpectedAction,
        createCredential: unexpectedAction,
        acceptHostKeys: unexpectedAction,
        readCluster: unexpectedAction,
        listRevisions: unexpectedAction,
        readRevision: unexpectedAction,
      }}
    />,
    appearance,
  );
  return {
    async saved() {
      await screen.findByText(/^Saved .*· revision \d+$/);
      return stored;
    },
  };
}

/** Returns the input for a plan path such as `entry.api.address`. */
export const field = (path: string): HTMLElement => query(`[data-path="${path}"]`);

export const step = (name: string): HTMLElement => button(new RegExp(`^${name}`), query('nav'));

export const rolePicker = (host: string): HTMLElement => screen.getByRole('group', { name: `Roles of ${host}` });

export const undo = (): Promise<void> => user.keyboard('{Control>}z{/Control}');

export async function pasteHosts(text: string): Promise<void> {
  await fill(screen.getByLabelText('Paste hosts'), text);
  await user.click(button(/^Add \d+ hosts?$/));
}
