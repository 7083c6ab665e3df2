/**
 * Re-encodes PEM in the strict form of RFC 7468. Readers disagree about anything else: OpenSSL rejects blocks that share a line, and APISIX takes a key
 * with text before it for an encrypted one, and logs it. Text with a damaged block, or with none, is returned unchanged for its reader to report.
 */
function reencoded(text: string, label: string, most?: number): string {
  const pattern = new RegExp(`-----BEGIN (${label})-----(?:([A-Za-z0-9+/=\\s]+)-----END \\1-----)?`, 'g');
  const blocks = [...text.matchAll(pattern)].slice(0, most).map(([, name, body]) => {
    const lines = body?.replace(/\s/g, '').match(/.{1,64}/g);
    return lines && `-----BEGIN ${name}-----\n${lines.join('\n')}\n-----END ${name}-----\n`;
  });
  return blocks.length > 0 && blocks.every(Boolean) ? blocks.join('') : text;
}

/** All certificates in their order, and nothing else. */
export const certificatesPem = (text: string): string => reencoded(text, '(?:TRUSTED )?CERTIFICATE');

/** The first private key, and nothing else. */
export const privateKeyPem = (text: string): string => reencoded(text, '(?:RSA |EC )?PRIVATE KEY', 1);
