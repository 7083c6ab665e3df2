import { z } from 'zod';
import * as plan from '@/app/plans/[planId]/actions';
import * as settings from '@/app/settings/actions';
import { nothing } from './answers';
import { describedSchema, type Operation, operation } from './operation';
import * as readings from './readings';

export const hostOperations: Operation[] = [
  operation(
    'POST /hosts/check',
    'checkHost',
    'Signs in to a host of a plan and reads its facts, which an install needs. Its key has to be accepted first.',
    readings.checkHost,
    describedSchema('`state` is ready, host-key-unknown (accept it with acceptHostKeys), host-key-changed or failed'),
  ),
  operation(
    'GET /host-keys',
    'listHostKeys',
    'Lists the accepted host keys.',
    readings.readHostKeys,
    z.array(describedSchema('A host key')),
  ),
  operation(
    'POST /host-keys',
    'acceptHostKeys',
    'Accepts host keys whose fingerprints you have compared.',
    plan.acceptHostKeys,
    nothing,
  ),
  operation('DELETE /host-keys', 'forgetHostKey', 'Forgets the keys of a host.', settings.forgetKey, nothing),
  operation(
    'POST /known-hosts/read',
    'readKnownHosts',
    'Lists what a known_hosts file has for hosts of the plans. Accepts nothing.',
    settings.readKnownHosts,
    describedSchema('Keys by host, and lines that were not used'),
  ),
  operation(
    'POST /known-hosts/import',
    'importHostKeys',
    'Accepts keys that readKnownHosts found.',
    settings.importHostKeys,
    z.object({ accepted: z.number().int() }),
  ),
];
