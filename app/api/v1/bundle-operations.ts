import { z } from 'zod';
import * as plan from '@/app/plans/[planId]/actions';
import * as bundle from '@/app/plans/[planId]/bundle/actions';
import * as settings from '@/app/settings/actions';
import { describedSchema, type Operation, operation } from './operation';

const bundleState = describedSchema(
  'How far the bundle is; `state` is none, asking, fetching, cancelled, failed or ready',
);

export const bundleOperations: Operation[] = [
  operation(
    'GET /plans/{planId}/bundle',
    'getBundle',
    'Reads how far a plan’s offline bundle is.',
    bundle.lookAtBundle,
    bundleState,
  ),
  operation(
    'POST /plans/{planId}/bundle',
    'makeBundle',
    'Fetches all that an offline site needs.',
    bundle.makeBundle,
    bundleState,
  ),
  operation('DELETE /plans/{planId}/bundle', 'stopBundle', 'Stops fetching.', bundle.stopBundle, bundleState),
  operation(
    'GET /bundle-folder',
    'readBundleFolder',
    'Reads a bundle in a folder of the console’s machine.',
    plan.readBundleFolder,
    describedSchema('What is in the folder, and what is wrong with it'),
  ),
  operation(
    'DELETE /artifacts',
    'emptyArtifacts',
    'Removes fetched files that are not in use.',
    settings.emptyArtifacts,
    z.object({ bytes: z.number() }),
  ),
];
