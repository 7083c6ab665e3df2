import { isDeepStrictEqual } from 'node:util';
import { allowedCredentialKinds, type CredentialKind, credentialUses } from '@/lib/plan/credentials/credential-kinds';
import { withCredentials } from '@/lib/plan/import/secret-list';
import type { Accepted, Plan } from '@/lib/plan/schema';
import type { Translate } from '../command';
import { ApplyError } from './api-client';

export type Credential = {
  id: string;
  name: string;
  kind: CredentialKind;
  /** The uninstalled plan that is the credential's only user. Older Slipway servers omit this field. */
  replaceableFor?: string | null;
};

/**
 * The file's plan as Slipway would store it: with the ids of credentials in place of their names.
 * @throws ApplyError listing every credential that is missing or of the wrong kind
 */
export function resolveDesiredPlan(translate: Translate, file: Plan, credentials: Credential[], stored?: Plan): Plan {
  const problems = new Set<string>();
  const ids = credentialUses(file).flatMap(({ id: name, path, place }) => {
    if (name === '') return [];
    const found = credentials.find((each) => each.name === name) ?? credentials.find(({ id }) => id === name);
    if (found && allowedCredentialKinds[place].includes(found.kind)) return [{ paths: [path], id: found.id }];
    const needed = allowedCredentialKinds[place].join(', ');
    problems.add(translate(found ? 'cli.apply.credentialKind' : 'cli.apply.noCredential', { name, needed }));
    return [];
  });
  if (problems.size > 0) throw new ApplyError([...problems].join('\n'));
  // Slipway sets the user and time of each acceptance on save. Don't report those as changes.
  const unsigned = ({ by: _by, at: _at, ...record }: Accepted) => record;
  const accepted = file.accepted.map(
    (record) => stored?.accepted.find((each) => isDeepStrictEqual(unsigned(each), unsigned(record))) ?? record,
  );
  return { ...withCredentials(file, ids), accepted };
}
