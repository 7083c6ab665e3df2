'use client';
import { useFormatter, useTranslations } from 'next-intl';
import type { CredentialView } from '../editor-actions';

/** Returns a one-line description that identifies a credential without revealing its secret. */
export function useCredentialText(): (credential: CredentialView) => string {
  const kinds = useTranslations('hosts.kinds');
  const t = useTranslations('editor.credential');
  return ({ kind, fingerprint, summary }) => {
    if (summary?.kind === 'client-certificate') return t('certificateOf', { subject: summary.subject });
    if (summary?.kind === 'server-certificate') return summary.names.join(', ');
    if (summary?.kind === 'kubeconfig') return t('clusterAt', { server: summary.server, user: summary.user });
    return kind === 'private-key' ? fingerprint.slice(0, 24) : kinds(kind);
  };
}

/** Formats a credential's expiry date, highlighted if it is near or past. Null if the credential doesn't expire. */
export function useExpiryText(): (credential: CredentialView) => { text: string; tone?: 'warn' | 'bad' } | null {
  const t = useTranslations('editor.credential');
  const format = useFormatter();
  return ({ expiry }) => {
    if (!expiry) return null;
    const { state, days } = expiry;
    // Use UTC, so that every user sees the date stated in the certificate.
    const at = format.dateTime(new Date(expiry.at), { dateStyle: 'medium', timeZone: 'UTC' });
    if (state === 'expired') return { text: t('expired', { at }), tone: 'bad' };
    return state === 'soon' ? { text: t('endsSoon', { at, days }), tone: 'warn' } : { text: t('ends', { at }) };
  };
}
