import { z } from 'zod';
import * as people from '@/app/settings/people/actions';
import { nothing, oneTimeToken } from './answers';
import { describedSchema, type Operation, operation } from './operation';
import * as readings from './readings';

export const peopleOperations: Operation[] = [
  operation(
    'GET /people',
    'listPeople',
    'Lists accounts.',
    readings.readPeople,
    z.array(describedSchema('An account')),
  ),
  operation('PUT /people/{id}/role', 'changeRole', 'Gives an account another role.', people.givePersonRole, nothing),
  operation('DELETE /people/{id}', 'removePerson', 'Removes an account.', people.removeAccount, nothing),
  operation(
    'POST /people/{id}/password-link',
    'makePasswordLink',
    'Makes a link for a new password: /new-password#TOKEN.',
    people.offerNewPassword,
    oneTimeToken,
  ),
  operation(
    'GET /links',
    'listLinks',
    'Lists invitations and password links that still work.',
    readings.readLinks,
    z.array(describedSchema('A link')),
  ),
  operation('POST /links', 'invitePerson', 'Makes an invitation: /join#TOKEN.', people.invitePerson, oneTimeToken),
  operation('DELETE /links/{id}', 'withdrawLink', 'Withdraws a link.', people.withdrawOpenLink, nothing),
];
