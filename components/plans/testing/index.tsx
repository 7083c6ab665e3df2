import { waitFor } from '@testing-library/react';
import { expect } from 'vitest';
import { mount, unexpectedAction } from '@/components/ui/testing/dom';
import { requestedPlan } from '@/lib/plan/plan-request';
import type { Plan } from '@/lib/plan/schema';
import { PlansPage } from '../plans-page';

/** Mounts the empty plan list. `created` waits until it navigates to a new plan, and returns that plan. */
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
        async create(request) {
          resolve(requestedPlan(request));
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
      await waitFor(() => expect(location.pathname).toContain(`/plans/${planId}`));
      return promise;
    },
  };
}
