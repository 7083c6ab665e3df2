import { expect, it } from 'vitest';
import { credentialFormSchema, credentialInput, emptyCredential, rejectedCredentialField } from './credential-form';

const key = '-----BEGIN OPENSSH PRIVATE KEY-----\nabc\n-----END OPENSSH PRIVATE KEY-----';
const wrongFields = (form: Partial<typeof emptyCredential>) =>
  credentialFormSchema.safeParse({ ...emptyCredential, ...form }).error?.issues.map((issue) => issue.path.join('.')) ??
  [];

it('the credential form requires only a name and the secret for the selected kind', () => {
  expect(wrongFields({})).toEqual(['name', 'password']);
  expect(wrongFields({ name: 'a', kind: 'private-key' })).toEqual(['privateKey']);
  expect(wrongFields({ name: 'a', password: 'x' })).toEqual([]);
  expect(wrongFields({ name: 'a', kind: 'private-key', privateKey: key })).toEqual([]);
});

it('rejects a public key in the private key field', () => {
  expect(wrongFields({ name: 'a', kind: 'private-key', privateKey: 'ssh-ed25519 AAAA me' })).toEqual(['privateKey']);
});

const pem = '-----BEGIN CERTIFICATE-----\nabc\n-----END CERTIFICATE-----';

it('validates the certificate, key and optional CA of a certificate credential', () => {
  const kind = 'client-certificate' as const;
  expect(wrongFields({ name: 'a', kind })).toEqual(['certificate', 'clientKey']);
  expect(wrongFields({ name: 'a', kind, certificate: pem, clientKey: key })).toEqual([]);
  expect(wrongFields({ name: 'a', kind, certificate: key, clientKey: pem, ca: 'x' })).toEqual([
    'certificate',
    'clientKey',
    'ca',
  ]);
  const form = { ...emptyCredential, name: 'a', kind, certificate: pem, clientKey: key, sudoPassword: 'typed before' };
  expect(credentialInput({ ...form, ca: ' ' })).toEqual({
    name: 'a',
    secret: { kind, certificate: `${pem}\n`, privateKey: `${key}\n`, ca: '' },
  });
});

it('requires kubeconfig text and sends it unchanged', () => {
  const kind = 'kubeconfig' as const;
  expect(wrongFields({ name: 'a', kind, kubeconfig: ' \n' })).toEqual(['kubeconfig']);
  const kubeconfig = '  kind: Config\n';
  expect(credentialInput({ ...emptyCredential, name: 'a', kind, kubeconfig }).secret).toEqual({ kind, kubeconfig });
});

it('maps a server error to its form field', () => {
  expect(rejectedCredentialField('client-certificate', 'privateKey')).toBe('clientKey');
  expect(rejectedCredentialField('private-key', 'privateKey')).toBe('privateKey');
  expect(rejectedCredentialField('kubeconfig', 'kubeconfig')).toBe('kubeconfig');
  expect(rejectedCredentialField('kubeconfig', 'name')).toBeNull();
});

it('submits only the fields of the selected credential kind', () => {
  const form = {
    ...emptyCredential,
    name: ' a ',
    password: 'typed before',
    kind: 'private-key' as const,
    privateKey: key,
  };
  expect(credentialInput(form)).toEqual({ name: 'a', secret: { kind: 'private-key', privateKey: `${key}\n` } });
});
