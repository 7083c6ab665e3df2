import { z } from 'zod';
import { recordRainbondPassword } from '@/app/plans/[planId]/cluster/access-actions';
import { restrictAdminKubeconfig } from '@/app/settings/people/actions';
import { isAdminRestricted } from '@/lib/kubeconfigs/restriction';
import { pendingRevocations } from '@/lib/kubeconfigs/revoke';
import { nothing } from './answers';
import { type Operation, operation, readOnlyAction } from './operation';

export const accessOperations: Operation[] = [
  operation(
    'GET /kubeconfigs',
    'getKubeconfigAccess',
    'Reads whether admin kubeconfigs are restricted, and which personal ones still have to be revoked in their cluster.',
    readOnlyAction('people:write', z.object({}), async () => ({
      restricted: await isAdminRestricted(),
      pending: await pendingRevocations(),
    })),
    z.object({ restricted: z.boolean(), pending: z.array(z.object({ user: z.string(), cluster: z.string() })) }),
  ),
  operation(
    'PUT /kubeconfigs',
    'restrictAdminKubeconfig',
    'Sets whether only owners can download admin kubeconfigs, cluster keys, etcd snapshots and the region configuration.',
    restrictAdminKubeconfig,
    nothing,
  ),
  operation(
    'PUT /plans/{planId}/rainbond-password',
    'recordRainbondPassword',
    'Tests and stores the password of Rainbond’s administrator after it was changed in Rainbond.',
    recordRainbondPassword,
    nothing,
  ),
];
