import { redacted } from '@/lib/runs/logs/redact';
import { json } from './collection';

/**
 * Where Kubernetes and container runtimes print the command of a probe or lifecycle hook. A password can take any form
 * in a command, including the characters that would end it, so the rest of the line is dropped.
 */
const inLine = [
  // The kubelet's structured fields, as text and as JSON.
  /\b(?:cmd|command|execCommand)(?:=|\\*": ?(?=[["\\]))/,
  // Probe timeouts, in the kubelet's log and in events.
  /\bcommand (?:timed out: )?(?=\\*["'])/,
  // containerd, CRI-O and older kubelets.
  /\bwith command (?=\[)|\bCmd:(?=\[)|\bExecSync \w+ (?=')/,
  // runc and crun quote a program that they can't find, which is often a whole command line.
  /\bexec: (?=\\*")|\bexecutable file (?=`)/,
  /\bCommand: (?=\[)|\bexec (?=\[)/,
  /\blifecycle hook (?=\()/,
  // A container or probe that is printed whole.
  /\bExecAction(?=\{)/,
];
const restOfLine = new RegExp(`(${inLine.map(({ source }) => source).join('|')})[^\\n]+`, 'g');
/** klog continues a multi-line value on lines that start with a tab, after the journal's prefix. */
const klogBlock = /=<\n(?:[^\t\n]{0,200}(?:\t|: {8})[^\n]*(?:\n|$))+/g;
const yamlBlock = /^( +)exec:[^\n]*(?:\n+\1 [^\n]*)*/gm;

const fromText = (text: string): string =>
  text
    .replace(klogBlock, (block) => (block.search(restOfLine) < 0 ? block : `=<${redacted}\n`))
    .replace(restOfLine, `$1${redacted}`)
    .replace(yamlBlock, `$1exec: ${redacted}`);

const fromJson = (text: string): unknown =>
  JSON.parse(text, (key, value: unknown) => {
    if (key === 'exec' && typeof value === 'object') return redacted;
    if (typeof value !== 'string') return value;
    // In an event, a script can continue on further lines.
    const start = value.search(restOfLine);
    return start < 0 ? value : fromText(value.slice(0, start) + value.slice(start).replaceAll('\n', ' '));
  });

/** Removes the commands of probes and lifecycle hooks from a file of the bundle. JSON stays valid. */
export const withoutProbeCommands = (path: string, text: string): string =>
  path.endsWith('.json') ? json(fromJson(text)) : fromText(text);
