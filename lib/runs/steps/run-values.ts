import { randomBytes, randomInt } from 'node:crypto';
import type { Pool, PoolClient } from 'pg';
import { kubeconfigExpiry } from '@/lib/kubernetes/kubeconfig-expiry';
import type { CredentialSecretSpec, GeneratedSecret, Runbook, SecretSpec } from '@/lib/runbook/runbook';
import { credentialPartOf } from '@/lib/store/credential-part';
import { snapshotPassword } from '@/lib/store/snapshots';
import { certificatesPem, privateKeyPem } from '@/lib/text/pem';
import { Redactor } from '../logs/redact';
import { RunError } from '../run-error';

export type RunValues = { secrets: Record<string, string>; outputs: Record<string, string> };
type Sealing = { seal: (text: string) => string; unseal: (sealed: string) => string };

const alphabets = {
  token: 'abcdefghijklmnopqrstuvwxyz0123456789',
  hex: '0123456789abcdef',
  password: 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789',
};

const pick = (alphabet: string, count: number) =>
  Array.from({ length: count }, () => alphabet[randomInt(alphabet.length)]).join('');

function newSecret(kind: GeneratedSecret['kind']): string {
  switch (kind) {
    case 'bootstrap-token':
      return `${pick(alphabets.token, 6)}.${pick(alphabets.token, 16)}`;
    case 'hex-32':
      return pick(alphabets.hex, 64);
    case 'base64-32':
      return randomBytes(32).toString('base64');
    case 'password-8':
      return pick(alphabets.password, 8);
    case 'password-16':
      return pick(alphabets.password, 16);
  }
}

/**
 * Stores a new run's secrets within its transaction. Plan secrets are generated once and reused; credential secrets use
 * the current value.
 * @throws RunError `credential-unusable` if a credential or its field is missing, `no-such-snapshot`
 */
export async function storeSecrets(
  client: PoolClient,
  { seal, unseal }: Sealing,
  run: { runId: string; planId: string; runbook: Runbook },
): Promise<void> {
  for (const spec of run.runbook.secrets) {
    const value = await secretOf(client, { seal, unseal }, run.planId, spec);
    const end = spec.scope === 'credential' && spec.part === 'kubeconfig' ? certificateEnd(value) : 0;
    await client.query(
      'INSERT INTO run_value (run_id, key, sealed, secret, certificate_end) VALUES ($1, $2, $3, true, $4)',
      [run.runId, `secret:${spec.id}`, seal(value), end],
    );
  }
}

/** The expiry time as stored in `run_value`: 0 for a value without a client certificate. */
export const certificateEnd = (value: string): number => kubeconfigExpiry(value) ?? 0;

async function secretOf(client: PoolClient, sealing: Sealing, planId: string, spec: SecretSpec): Promise<string> {
  switch (spec.scope) {
    case 'credential':
      return credentialSecret(client, sealing.unseal, spec);
    case 'snapshot': {
      const password = await snapshotPassword(planId, spec.snapshot);
      if (password === null) throw new RunError('no-such-snapshot');
      return password;
    }
    case 'run':
      return newSecret(spec.kind);
    case 'plan':
      return planSecret(client, sealing, planId, spec);
  }
}

async function credentialSecret(client: PoolClient, unseal: Sealing['unseal'], spec: CredentialSecretSpec) {
  const { rows } = await client.query<{ name: string; sealed: string }>(
    'SELECT name, sealed FROM credential WHERE id = $1',
    [spec.credential],
  );
  const [row] = rows;
  const value = row && credentialPartOf(JSON.parse(unseal(row.sealed)), spec.part);
  if (value === undefined || value === null)
    throw new RunError('credential-unusable', { credential: row?.name ?? spec.credential, part: spec.part });
  return spec.user === undefined ? value : `${spec.user}:${value}`;
}

async function planSecret(client: PoolClient, { seal, unseal }: Sealing, planId: string, spec: GeneratedSecret) {
  await client.query('INSERT INTO plan_secret (plan_id, key, sealed) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
    planId,
    spec.id,
    seal(newSecret(spec.kind)),
  ]);
  const { rows } = await client.query<{ sealed: string }>(
    'SELECT sealed FROM plan_secret WHERE plan_id = $1 AND key = $2',
    [planId, spec.id],
  );
  return unseal(rows[0]?.sealed ?? '');
}

/** Normalizes certificates and keys, which runs from earlier releases stored exactly as pasted. */
function reencoded(value: string, part: string | null): string {
  if (part === 'key') return privateKeyPem(value);
  return part === 'certificate' || part === 'ca' ? certificatesPem(value) : value;
}

/** Loads a run's values, and a redactor for the secret ones. */
export async function loadValues(pool: Pool, unseal: Sealing['unseal'], runId: string) {
  const { rows } = await pool.query<{ key: string; sealed: string; secret: boolean; part: string | null }>(
    `WITH specs AS MATERIALIZED (SELECT jsonb_array_elements(runbook->'secrets') AS spec FROM run WHERE id = $1)
     SELECT key, sealed, secret, spec->>'part' AS part
     FROM run_value LEFT JOIN specs ON key = 'secret:' || (spec->>'id') WHERE run_id = $1`,
    [runId],
  );
  const values: RunValues = { secrets: {}, outputs: {} };
  const redactor = new Redactor();
  for (const row of rows) {
    const value = reencoded(unseal(row.sealed), row.part);
    const [kind, ...id] = row.key.split(':');
    (kind === 'secret' ? values.secrets : values.outputs)[id.join(':')] = value;
    if (row.secret) redactor.add(value);
  }
  return { values, redactor };
}
