import { anyOf } from '@/lib/text/any-of';

/** Replaces secrets in the log. */
export const redacted = '[redacted]';

/**
 * Patterns for secrets generated on hosts, whose values the engine doesn't know: kubeadm bootstrap tokens, certificate
 * keys, discovery hashes in join commands, single-line private keys, and base64 private keys in a kubeconfig.
 */
const shapes: RegExp[] = [
  /(?<![a-z0-9.])[a-z0-9]{6}\.[a-z0-9]{16}(?![a-z0-9.])/g,
  /(?<=certificate[- ]?key["']?[\s=:"'][^0-9a-f]{0,80})[0-9a-f]{64}\b/gi,
  // Preserve kubeadm's own `<value withheld>` placeholder.
  /(?<=--(?:discovery-)?token(?:-ca-cert-hash)?[\s=]+)(?!<value withheld>)\S+/g,
  /-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)/g,
  // "-----BEGIN " followed by "PRIVATE", "RSA PRIVATE" or "EC PRIVATE", in base64.
  /LS0tLS1CRUdJTi(?:BQUklWQVRF|BSU0EgUFJJVkFURS|BFQyBQUklWQVRF)[A-Za-z0-9+/=]*/g,
];
// A cheap prefilter that rules out most lines.
const suspicious = /\.[a-z0-9]{16}|[0-9a-f]{64}|--(?:discovery-)?token|PRIVATE KEY|LS0tLS1CRUdJTi/i;

/** Shorter values would match ordinary words. */
const shortest = 6;
/** In a multi-line secret, each line's last word is redacted if it is this long: key material, not `apiVersion: v1`. */
const shortestWord = 24;
/**
 * Non-secret fields of a kubeconfig and region-config, whose values legitimately appear in logs. Doesn't match the
 * inline form `user: {token: …}`.
 */
const publicField =
  /^[\s-]*(?:server|name|cluster|user|namespace|current-context|apiAddress|websocketAddress|defaultDomainSuffix|defaultTCPHost):\s+[^\s{[]/;
/** A URL with credentials is secret in any field. */
const withLogin = /:\/\/[^\s/]*@/;

function formsOf(secret: string): string[] {
  const value = secret.trim();
  const forms = [value, Buffer.from(value).toString('base64').replace(/=+$/, ''), JSON.stringify(value).slice(1, -1)];
  if (secret !== value) forms.push(Buffer.from(secret).toString('base64').replace(/=+$/, ''));
  if (value.includes('\n'))
    for (const line of value.split('\n')) {
      if (publicField.test(line) && !withLogin.test(line)) continue;
      const word = line.trim().split(/\s+/).at(-1) ?? '';
      if (word.length >= shortestWord) forms.push(word);
    }
  return forms.filter((form) => form.length >= shortest && !form.includes('\n'));
}

/** Redacts one run's secrets. Secret outputs are added as they are read. */
export class Redactor {
  #forms = new Set<string>();
  #known: RegExp | null = null;

  constructor(secrets: Iterable<string> = []) {
    for (const secret of secrets) this.add(secret);
  }

  add(secret: string): void {
    for (const form of formsOf(secret)) this.#forms.add(form);
    this.#known = anyOf(this.#forms);
  }

  /** Returns the text with any secrets redacted. */
  line(text: string): string {
    let clean = this.#known ? text.replace(this.#known, redacted) : text;
    if (suspicious.test(clean)) for (const shape of shapes) clean = clean.replace(shape, redacted);
    return clean;
  }
}
