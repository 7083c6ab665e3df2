import { createPrivateKey, X509Certificate } from 'node:crypto';
import { textOf } from '@/lib/preflight/probes/services/answer';
import type { Certificates } from './inspect-endpoint';

const pem = /-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----/g;

export type Pair =
  | { problem: 'none'; ends: { name: string; notAfter: number }[] }
  /** The OpenSSL error message. It contains no key material. */
  | { problem: 'unreadable' | 'key'; found: string };

/** Checks locally that the CA, certificate and key are readable and match, and returns the expiry dates. */
export function pairOf({ ca, certificate, key }: Certificates): Pair {
  try {
    const ends = (text: string, kind: string) =>
      (text.match(pem) ?? []).map((one) => {
        const { subject, validTo } = new X509Certificate(one);
        return { name: `${kind} ${subject.replaceAll('\n', ', ')}`, notAfter: Date.parse(validTo) };
      });
    const all = [...ends(ca, 'CA'), ...ends(certificate, 'client')];
    if (!new X509Certificate(certificate).checkPrivateKey(createPrivateKey(key))) {
      return { problem: 'key', found: new X509Certificate(certificate).subject.replaceAll('\n', ', ') };
    }
    return { problem: 'none', ends: all };
  } catch (error) {
    return { problem: 'unreadable', found: textOf(error) };
  }
}
