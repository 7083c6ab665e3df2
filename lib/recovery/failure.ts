import { type ActionError, ActionFailure } from '@/lib/auth/action-failure';

/** Messages are `errors.<code>`, with the optional placeholders `location` and `detail`. */
const backupFailureCodes = [
  'backup-no-restic',
  'backup-no-target',
  'backup-target-changed',
  'backup-credential',
  'backup-host-key',
  'backup-unreachable',
  'backup-certificate',
  'backup-denied',
  'backup-full',
  'backup-no-repository',
  'backup-not-empty',
  'backup-wrong-key',
  'backup-locked',
  'backup-read-only',
  'backup-damaged',
  'backup-incomplete',
  'backup-failed',
] as const;
export type BackupFailureCode = (typeof backupFailureCodes)[number];

export class BackupFailure extends ActionFailure {
  override name = 'BackupFailure';

  constructor(
    override readonly code: BackupFailureCode,
    location: string,
    detail = '',
  ) {
    super(code, { location, detail });
    this.message = `${code} at ${location}${detail && `: ${detail}`}`;
  }
}

/** Reconstructs a BackupFailure's values from its code and a run's log. Returns null for other errors. */
export function backupErrorOf(code: string, output: string): ActionError | null {
  const line = output.split('\n').findLast((each) => each.startsWith(`${code} at `));
  const [, location, detail = ''] = /^backup-[a-z-]+ at (.*?)(?:: (.*))?$/.exec(line ?? '') ?? [];
  return location === undefined ? null : { code, values: { location, detail } };
}

export const isFailure = (error: unknown, ...codes: BackupFailureCode[]): error is BackupFailure =>
  // Compare by name, because each Next.js bundle has its own copy of the class.
  error instanceof Error &&
  error.name === 'BackupFailure' &&
  (codes.length === 0 || codes.includes((error as BackupFailure).code));

const exitCodes: Record<number, BackupFailureCode> = {
  10: 'backup-no-repository',
  11: 'backup-locked',
  12: 'backup-wrong-key',
};

/**
 * Error patterns for failures that share one restic exit code. Corruption is matched last, because a check that loses
 * its connection also reports data errors.
 */
const signs: [BackupFailureCode, RegExp][] = [
  ['backup-full', /no space left|quota|storage ?full|insufficient ?storage|minimum free/i],
  ['backup-certificate', /x509:|tls: |HTTP response to HTTPS/],
  ['backup-denied', /access ?denied|permission denied|read-only file|access ?key|signature|forbidden/i],
  [
    'backup-unreachable',
    /dial tcp|connection (refused|reset|lost)|no such host|timeout|broken pipe|bad gateway|unavailable|subprocess/i,
  ],
  [
    'backup-damaged',
    /ciphertext verification|contains errors|invalid data|damaged|not found in|no matching ID|does not exist|no such file|missing from the repository|does not match real size|too short|unexpected EOF/i,
  ],
];

/** @param stderr the end of what restic printed */
export function resticFailure(location: string, exitCode: number | null, stderr: string): BackupFailure {
  const lines = stderr.split('\n').flatMap((line) => messageOf(line.trim()) || []);
  const brief = (line = '') => line.replace(/^Fatal: /, '').slice(0, 300);
  const known = exitCodes[exitCode ?? 0];
  if (known) return new BackupFailure(known, location, brief(lines[0]));
  for (const [code, sign] of signs) {
    // Ignore the location when matching, because a folder name such as "quota" could match a pattern.
    const line = lines.find((each) => sign.test(each.replaceAll(location, '')));
    if (line) return new BackupFailure(code, location, brief(line));
  }
  return new BackupFailure('backup-failed', location, brief(lines.at(-1)));
}

/** Extracts the message from a line of restic output. With `--json`, errors are JSON too. */
function messageOf(line: string): string {
  try {
    const { message, error } = JSON.parse(line);
    return String(message ?? error?.message ?? line).replace(/\s+/g, ' ');
  } catch {
    return line;
  }
}
