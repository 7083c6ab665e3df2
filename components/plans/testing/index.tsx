import { waitFor } from '@testing-library/react';
import { expect } from 'vitest';
import { mount, unexpectedAction } from '@/components/ui/testing/dom';
import { newPlan } from '@/lib/plan/new-plan';
import type { Plan } from '@/lib/plan/schema';
import { PlansPage } from '../plans-page';

/** Mounts the empty plan list. `created` waits until it navigates to a new plan's editor, and returns that plan. */
export function openPlanList(): { created: () => Promise<Plan> } {
  const planId = crypto.randomUUID();
  const { promise, resolve } = Promise.withResolvers<Plan>();
  mount(
    <PlansPage
      lastBackup={null}
      rows={[]}
      unreadable={[]}
      credentials={[]}
      canWrite
      canUseCluster
      actions={{
        async create({ name, template }) {
          resolve(newPlan(name, template));
          return { ok: true, data: { planId } };
        },
        importPlan: unexpectedAction,
        duplicate: unexpectedAction,
        remove: unexpectedAction,
      }}
      cluster={{
        look: unexpectedAction,
        create: unexpectedAction,
        acceptHostKeys: unexpectedAction,
        createCredential: unexpectedAction,
      }}
    />,
  );
  return {
    async created() {
      await waitFor(() => expect(location.pathname).toBe(`/plans/${planId}`));
      return promise;
    },
  };
}
