import { scriptFile } from '@/lib/text/script-file';

/** One attempt at one step of a run: what a detached command is known by. */
export type DetachedRef = { runId: string; stepId: string; attempt: number };
export type DetachedFile = {
  /** Absolute. Below /run/slipway/ it is on tmpfs, for root only, and gone when the command ends. */
  path: string;
  /** Octal, as in `0644`. */
  mode: string;
  content: string;
};

const safe = /^[A-Za-z0-9][A-Za-z0-9._-]*$/;

/** Refuses what could be anything but one name of a file, and returns it. */
function name(text: string): string {
  if (!safe.test(text) || text.includes('..')) throw new Error(`invalid folder name: ${text}`);
  return text;
}

/** Where an attempt lives on its host. `folder` stays; `secrets` is on tmpfs. */
export function placesOf(ref: DetachedRef, cluster: string) {
  const step = ref.stepId.split('/').map(name).join('~');
  const attempt = name(String(ref.attempt));
  const run = name(ref.runId);
  const home = `/var/lib/slipway/${name(cluster)}`;
  return {
    home,
    folder: `${home}/runs/${run}/${step}/${attempt}`,
    tmpfs: `/run/slipway/.runs/${run}/${step}~${attempt}`,
    unit: `slipway-${run.slice(0, 8)}-${step.replaceAll('~', '-')}-${attempt}.service`,
  };
}

/**
 * Read by bash before the script (BASH_ENV), so that line numbers are the script's own. Of failing commands only
 * those of the main shell are noted, the last one counts: a command substitution may fail and be tolerated.
 */
const prelude = `unset BASH_ENV
set -Eeuo pipefail
trap '{ slipway_rc=$?; if [ "$BASH_SUBSHELL" = 0 ]; then printf "%s %s\\n%s\\n" "$slipway_rc" "$LINENO" "$BASH_COMMAND" > "$SLIPWAY_FOLDER/failed"; fi; } 2> /dev/null' ERR
`;

/**
 * The unit's main process. `mkdir started` is what makes sure that a script never runs twice: the second process goes
 * without a word. The exit status goes to a file of its own; the last word is \`finish\`'s.
 */
const main = `${scriptFile('lib/hosts/detached-main.sh')}\n`;

/**
 * Runs after the main process and everything it left behind are gone, however that came (ExecStopPost), so that the
 * number of bytes is final. Writes \`exit\` last and at once: what is read there is true.
 */
const finish = `${scriptFile('lib/hosts/detached-finish.sh')}\n`;

/** One console at a time, and none that holds an older number than the host has seen. Prints `fenced N` and stops. */
export const takeFence = scriptFile('lib/hosts/take-fence.sh');

/**
 * Puts everything in place and starts the unit. Prints one word: started, already-started, or \`fenced N\`. The lock is
 * held all the while, so that two consoles come one after the other. A folder without \`started\`, whose unit systemd
 * does not know, is a claim whose maker died: it is taken over.
 */
export function startScript(
  ref: DetachedRef,
  start: { fence: number; cluster: string; files: DetachedFile[]; script: string; deadlineSeconds: number },
): { script: string; stdin: string } {
  const places = placesOf(ref, start.cluster);
  const inTmpfs = (path: string) => path.startsWith('/run/slipway/');
  const files: DetachedFile[] = [
    { path: `${places.tmpfs}/script`, mode: '0600', content: start.script },
    { path: `${places.tmpfs}/prelude`, mode: '0600', content: prelude },
    { path: `${places.tmpfs}/main`, mode: '0600', content: main },
    { path: `${places.tmpfs}/finish`, mode: '0600', content: finish },
    ...start.files.map((file) => (inTmpfs(file.path) ? { ...file, mode: '0600' } : file)),
  ];
  for (const file of files) {
    if (!/^\/[^\n\0]*[^/\n\0]$/.test(file.path) || file.path.split('/').includes('..'))
      throw new Error(`not a path: ${file.path}`);
    if (!/^[0-7]{3,4}$/.test(file.mode)) throw new Error(`not a mode: ${file.mode}`);
  }
  const stdin = files
    .map((file) => `${file.path}\n${file.mode}\n${Buffer.from(file.content).toString('base64')}\n`)
    .join('');
  const deadline = Math.max(0, Math.ceil(start.deadlineSeconds));
  const script = scriptFile('lib/hosts/detached-start.sh', {
    home: places.home,
    folder: places.folder,
    tmpfs: places.tmpfs,
    unit: places.unit,
    fence: Math.trunc(start.fence),
    deadline,
  });
  return { script, stdin };
}
