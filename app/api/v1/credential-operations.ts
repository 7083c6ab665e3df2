import { z } from 'zod';
import * as plan from '@/app/plans/[planId]/actions';
import * as settings from '@/app/settings/actions';
import { nothing } from './answers';
import { describedSchema, type Operation, operation } from './operation';
import * as readings from './readings';

const credential = describedSchema('The credential without its secret');

export const credentialOperations: Operation[] = [
  operation(
    'GET /credentials',
    'listCredentials',
    'Lists credentials without their secrets.',
    readings.readCredentials,
    z.array(
      describedSchema(
        'The credential without its secret. If you may replace it and only one uninstalled plan uses it, `replaceableFor` is that plan’s ID',
      ),
    ),
  ),
  operation(
    'POST /credentials',
    'createCredential',
    'Stores a credential, encrypted.',
    plan.createHostCredential,
    credential,
  ),
  operation(
    'PUT /credentials/{id}',
    'replaceCredential',
    'Replaces a credential’s secret.',
    settings.replaceCredential,
    credential,
  ),
  operation(
    'DELETE /credentials/{id}',
    'deleteCredential',
    'Deletes a credential.',
    settings.removeCredential,
    nothing,
  ),
];
