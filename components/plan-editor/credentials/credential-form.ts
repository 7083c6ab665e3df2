import { z } from 'zod';
import { type CredentialKind, credentialKinds } from '@/lib/plan/credentials/credential-kinds';
import type { CredentialInput } from '@/lib/store/credentials';

export const isCertificate = (kind: CredentialKind): boolean => kind.endsWith('-certificate');

export const credentialFormSchema = z
  .object({
    name: z.string().trim().min(1).max(100),
    kind: z.enum(credentialKinds),
    password: z.string(),
    privateKey: z.string(),
    passphrase: z.string(),
    sudoPassword: z.string(),
    certificate: z.string(),
    clientKey: z.string(),
    ca: z.string(),
    kubeconfig: z.string(),
  })
  .superRefine((form, context) => {
    const say = (field: string, message: string) => context.addIssue({ code: 'custom', path: [field], message });
    const { kind } = form;
    if (kind === 'password' && form.password === '') say('password', 'passwordNeeded');
    if (kind === 'private-key' && !form.privateKey.includes('PRIVATE KEY')) say('privateKey', 'keyNeeded');
    if (isCertificate(kind)) {
      if (!form.certificate.includes('BEGIN CERTIFICATE')) say('certificate', 'certificateNeeded');
      if (!form.clientKey.includes('PRIVATE KEY')) say('clientKey', 'keyNeeded');
      if (kind === 'client-certificate' && form.ca.trim() !== '' && !form.ca.includes('BEGIN CERTIFICATE'))
        say('ca', 'certificateNeeded');
    }
    if (kind === 'kubeconfig' && form.kubeconfig.trim() === '') say('kubeconfig', 'kubeconfigNeeded');
  });
export type CredentialForm = z.infer<typeof credentialFormSchema>;
/** Fields that hold the text of a file. */
export type FileField = 'privateKey' | 'certificate' | 'clientKey' | 'ca' | 'kubeconfig';

export const emptyCredential: CredentialForm = {
  ...{ name: '', kind: 'password', password: '', privateKey: '', passphrase: '', sudoPassword: '' },
  ...{ certificate: '', clientKey: '', ca: '', kubeconfig: '' },
};

/** Keys are often pasted without the trailing newline that OpenSSH's parser requires. */
const lines = (text: string) => `${text.trim()}\n`;

function secretOf(form: CredentialForm): CredentialInput['secret'] {
  switch (form.kind) {
    case 'password':
      return { kind: 'password', password: form.password };
    case 'private-key':
      return {
        kind: 'private-key',
        privateKey: lines(form.privateKey),
        ...(form.passphrase && { passphrase: form.passphrase }),
      };
    case 'client-certificate':
      return {
        kind: 'client-certificate',
        certificate: lines(form.certificate),
        privateKey: lines(form.clientKey),
        ca: form.ca.trim() === '' ? '' : lines(form.ca),
      };
    case 'server-certificate':
      return { kind: 'server-certificate', certificate: lines(form.certificate), privateKey: lines(form.clientKey) };
    case 'kubeconfig':
      return { kind: 'kubeconfig', kubeconfig: form.kubeconfig };
  }
}

/** Includes only the selected kind's fields, so a password typed before switching kinds is not sent. */
export function credentialInput(form: CredentialForm): CredentialInput {
  const sudo = form.kind === 'password' || form.kind === 'private-key' ? form.sudoPassword : '';
  return { name: form.name.trim(), secret: secretOf(form), ...(sudo && { sudoPassword: sudo }) };
}

/** Maps an input field rejected by the server to its form field, or null if there is none. */
export function rejectedCredentialField(kind: CredentialKind, part: string): FileField | null {
  if (part === 'privateKey') return isCertificate(kind) ? 'clientKey' : 'privateKey';
  return part === 'certificate' || part === 'ca' || part === 'kubeconfig' ? part : null;
}
