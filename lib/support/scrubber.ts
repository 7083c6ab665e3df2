import { Redactor, redacted } from '@/lib/runs/logs/redact';
import { anyOf } from '@/lib/text/any-of';
import { escapeRegExp } from '@/lib/text/literally';

/** Shorter secrets match only as whole words, because they also occur inside ordinary words. */
const shortestPart = 6;
/** In a key or a kubeconfig, words of this length are key material or tokens. */
const shortestMaterial = 24;

/** Names of variables, flags and fields whose values are secret. */
const secretWord = 'pass(?:word|wd|phrase)?|pwd|secret|token|(?:secret|access|api|private)[_-]?key';
export const secretName = new RegExp(`(?:${secretWord})$`, 'i');

/** An environment variable as Go prints it. Older kubelets log the whole container when it can't start. */
const variable = (name: string) =>
  new RegExp(`(\\{Name:${name}[, ]Value:)(?![, ]ValueFrom:).+?(?=[, ]ValueFrom:|$)`, 'gim');
/** Matches every environment variable, because applications may store secrets under any name. */
const anyVariable = variable('[^\\s,{]{1,256}');

/** Patterns that detect unknown secrets by their context. The first capture group is preserved. */
const shapes: RegExp[] = [
  /()-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]{0,20000}?-----END [A-Z ]*PRIVATE KEY-----/g,
  // Matches a PEM line whose header was lost to log rotation. Requiring an uppercase letter excludes hex digests.
  /(^|\s)(?=[a-z0-9+/]{0,63}[A-Z])[A-Za-z0-9+/]{64}(?=(?:\\n)?\r?$)/gm,
  // Go's MySQL DSN, as in rbd-api's --mysql argument.
  /([\s="'][\w.-]{1,64}:)[^\s"]{1,256}(?=@tcp\()/g,
  /(:\/\/[^\s/:@"]{0,128}:)[^\s/"]{1,256}(?=@)/g,
  /(\b(?:Bearer|Basic|GRJWT) )[\w.+/=-]{16,}/g,
  /()\beyJ[\w-]{8,2000}\.eyJ[\w-]{8,}\.[\w-]+/g,
  /(\bauth_pass[ \t]+)\S+/g,
  // The Rainbond 5.17 operator logs its registry login.
  /(\bwith username \S{0,128} and password )(?:[^"\\\n]|\\.)+/g,
  // A MySQL client's -pPASSWORD, as in rbd-db's probe: in a command line, or in a list of arguments over several lines.
  /(\b(?:mysql|mariadb)[\s\S]{0,400}?\s-p\\?["'])[^"'\\\n]+/g,
  /(\b(?:mysql|mariadb)[\s\S]{0,400}?[\s"']-p)(?!\[redacted)(?:[^\s"'\\]|\\[^\s"])+?(?=\]?(?:[\s"']|\\"|$)|\],)/g,
  variable(`[\\w.-]{0,128}(?:${secretWord})`),
  new RegExp(`((?:${secretWord})\\\\?", ?\\\\?"value\\\\?": ?\\\\?")(?:[^"\\\\\\n]|\\\\[^"\\n])+`, 'gi'),
  new RegExp(`((?:${secretWord})\\\\?["']?[ \\t]?[=:][ \\t]?\\\\?")(?:[^"\\\\\\n]|\\\\[^"\\n])+`, 'gi'),
  new RegExp(`((?:${secretWord})["']?[ \\t]?[=:][ \\t]?')[^'\\n]+`, 'gi'),
  // Preserve MySQL's "using password: YES", which helps diagnose failed logins.
  new RegExp(`((?:${secretWord})(?:=|: ))(?!YES\\)|NO\\)|true\\b|false\\b|[\\[{"'\\\\])[^\\s"]+`, 'gi'),
];

/** Bounds the search pattern when a log has a new token on every line. */
const mostPerShape = 20;

/**
 * The patterns also match words, paths and object names, as in "secret: rbd-api-cert". Redacting those everywhere would
 * make logs unreadable.
 */
const looksRandom = (value: string) =>
  /^[^\s/$<][^\n]{7,255}$/.test(value) &&
  !value.includes(redacted) &&
  (/^[0-9a-f-]+$/.test(value) || !/^(?:[A-Z]?[a-z]+|[a-z0-9]+(?:[-./][a-z0-9]+)+)\W?$/.test(value));

/** Extracts secrets that match a pattern, so that they can also be redacted where they appear without context. */
export function findSecretsByPattern(text: string): string[] {
  return shapes.flatMap((shape) => {
    const found = new Set<string>();
    for (const [match, kept = ''] of text.matchAll(shape)) {
      const value = match.slice(kept.length);
      if (looksRandom(value) && found.add(value).size === mostPerShape) break;
    }
    return [...found];
  });
}

/**
 * Returns the base64 substrings that identify a value regardless of surrounding bytes, one for each of the three
 * alignments.
 */
function base64Forms(value: string): string[] {
  const bytes = Buffer.from(value);
  const inside = [0, 1, 2].map((shift) =>
    Buffer.concat([Buffer.alloc(shift), bytes])
      .toString('base64')
      .slice(Math.ceil((shift * 4) / 3), Math.floor(((shift + bytes.length) * 4) / 3)),
  );
  return [bytes.toString('base64'), ...inside].filter((form) => form.length >= shortestPart);
}

function formsOf(secret: string): string[] {
  const value = secret.trim().toWellFormed();
  if (value.includes('\n') || value.startsWith('{"')) {
    const material = value
      .split(/[\s"',]+/)
      .filter((word) => word.length >= shortestMaterial && /^[\w+/=.-]+$/.test(word));
    // Skip kubeconfig names and keys, which have no capitals and legitimately appear elsewhere.
    const random = material.filter((word) => /[A-Z]|^[0-9a-f]+$/.test(word));
    const tokens = [...value.matchAll(/\b(?:token|password)"?: *["']?([^\s"',}]+)/g)].map(([, token = '']) => token);
    return [value, ...base64Forms(value), ...random, ...tokens.flatMap(formsOf)];
  }
  const inJson = JSON.stringify(value).slice(1, -1);
  return [
    ...[value, inJson, JSON.stringify(inJson).slice(1, -1), encodeURIComponent(value)],
    // Escaped forms of the value in Go's JSON output, YAML, SQL and shell quoting.
    inJson.replace(/[<>&]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`),
    ...[value.replaceAll("'", "''"), value.replaceAll("'", "'\\''")],
    ...base64Forms(value),
  ];
}

/** Redacts support bundle files: known secrets in any common encoding, and unknown secrets by pattern. */
export class Scrubber {
  readonly #known: RegExp[];
  readonly #ofRuns = new Redactor();

  constructor(secrets: Iterable<string>) {
    const forms = [...new Set([...secrets].flatMap(formsOf))].filter((form) => form !== '');
    const words = forms.filter((form) => form.length < shortestPart).map(escapeRegExp);
    const parts = anyOf(forms.filter((form) => form.length >= shortestPart));
    this.#known = [
      ...(parts ? [parts] : []),
      ...(words.length > 0 ? [new RegExp(`(?<![A-Za-z0-9])(?:${words.join('|')})(?![A-Za-z0-9])`, 'g')] : []),
    ];
  }

  clean(text: string): string {
    // Redact known values first: a pattern could match part of one and leave the rest unrecognizable.
    let clean = this.withoutKnown(text);
    for (const shape of [anyVariable, ...shapes]) clean = clean.replace(shape, `$1${redacted}`);
    return clean
      .split('\n')
      .map((line) => this.#ofRuns.line(line))
      .join('\n');
  }

  withoutKnown(text: string): string {
    return this.#known.reduce((clean, known) => clean.replace(known, redacted), text);
  }

  /**
   * Whether the text contains a known secret. Ignores the redaction marker, even if a password is a substring of it.
   */
  finds(text: string): boolean {
    return text.split(redacted).some((part) => this.#known.some((known) => part.search(known) >= 0));
  }
}
