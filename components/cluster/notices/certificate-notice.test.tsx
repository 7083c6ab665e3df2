import { expect, test } from 'vitest';
import { htmlOf } from '@/components/ui/testing';
import { CertificateNotice } from './certificate-notice';

const day = 86_400_000;
const now = Date.UTC(2027, 0, 1);
const notice = async (days: number, existing = false, language: 'en' | 'zh' = 'en') => {
  const certificates = [
    { kind: 'api' as const, host: existing ? '' : 'node-1', endsAt: now + days * day },
    { kind: 'kubeconfig' as const, host: '', endsAt: now + 300 * day },
  ];
  const html = await htmlOf(<CertificateNotice {...{ planId: 'p', certificates, existing, now }} />, language);
  return html.replace(/<style[^>]*>.*?<\/style>/g, '').replace(/<[^>]+>/g, '');
};

test('warns 60 days before certificates expire and offers renewal', async () => {
  expect(await notice(61)).toBe('');
  const text = await notice(60);
  expect(text).toContain('Certificates expire soon');
  expect(text).toMatch(/API server on node-1: 2027-03-0\d \d\d:\d\d \(60 days left\)/);
  expect(text).toContain('Renew certificates');
  expect(text).not.toContain('Admin kubeconfig stored');
});

test('the certificate warning becomes urgent 14 days before expiry', async () => {
  expect(await notice(15)).toContain('Certificates expire soon');
  expect(await notice(14)).toContain('Certificates expire in 14 days');
  expect(await notice(1)).toContain('Certificates expire tomorrow');
  expect(await notice(14, false, 'zh')).toContain('证书将在 14 天内过期');
});

test('reports an expired certificate', async () => {
  expect(await notice(-1)).toContain('Certificates have expired');
  expect(await notice(-1)).toContain('(expired)');
  expect(await notice(-1, false, 'zh')).toContain('（已过期）');
});

test('shows distribution-specific renewal advice for an existing cluster', async () => {
  const text = await notice(5, true);
  expect(text).toContain('API server: 2027-01-0');
  expect(text).toContain('for RKE2 and K3s, restart the server');
  expect(text).not.toContain('Renew certificates');
});
