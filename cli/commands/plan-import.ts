import { writeFile } from 'node:fs/promises';
import { roleChanges } from '@/lib/plan/assign/complete-roles';
import { planToYaml } from '@/lib/plan/document/plan-yaml';
import { textLimits } from '@/lib/plan/document/text-limits';
import { type ColumnChoices, columnKinds } from '@/lib/plan/import/columns';
import { importAny } from '@/lib/plan/import/import-any';
import { readSource } from '@/lib/plan/import/read-source';
import { describesRainbond, importedWithRainbond } from '@/lib/plan/import/with-rainbond';
import type { Plan } from '@/lib/plan/schema';
import { type Command, type CommandContext, exitCodes, reasonOf, UnreadableError } from '../command';
import { readBytes, unreadable } from '../read-files';

/** Converts another tool's file to a plan on stdout. Lists skipped settings and the names of secrets on stderr. */
const command: Command = {
  arguments: 1,
  options: {
    json: { type: 'boolean' },
    out: { type: 'string' },
    column: { type: 'string', multiple: true },
    sheet: { type: 'string' },
    rainbond: { type: 'boolean' },
  },
  async run(context, [file = ''], options) {
    const choices = choicesOf(context, Array.isArray(options.column) ? options.column : []);
    const source = await readSource(
      await readBytes(context, file, textLimits.workbookBytes),
      typeof options.sheet === 'string' ? options.sheet : undefined,
    );
    if ('error' in source) throw unreadable(context, file, [source.error]);
    const { sheet = '', sheets } = source.workbook ?? {};
    // Print the sheet name before any error, because the wrong sheet may be the cause.
    if (sheets && sheets.length > 1 && !options.json)
      context.tell(context.translate('cli.import.sheet', { sheet, sheets: sheets.map(({ name }) => name).join(', ') }));
    const table = { columns: choices, workbook: source.workbook };
    const { format, imported, errors, columns: read } = importAny(source.text, file, source.encoding, undefined, table);
    const columns = read?.map(({ title, kind }, index) => ({ number: index + 1, title, kind }));
    if (columns && !options.json) {
      const list = columns.map(({ number, title, kind }) => `${number}=${kind}${title && ` (${title})`}`).join(', ');
      context.tell(context.translate('cli.import.columns', { list }));
    }
    if (imported === null) throw unreadable(context, file, errors);
    const { notCarriedOver, secrets } = imported;
    const plan = options.rainbond ? importedWithRainbond(imported.plan, format) : imported.plan;
    if (options.rainbond && describesRainbond(format)) context.tell(context.translate('cli.import.ownRainbond'));
    else if (options.rainbond) tellAdditions(context, imported.plan, plan);
    // Never print secret values: they would end up in terminals and logs.
    const held = secrets.filter(({ kind }) => kind !== 'named');
    const named = held.map(({ name, kind, paths, value }) => ({
      ...{ name, kind, paths },
      ...(kind === 'private-key-path' ? { path: value } : {}),
    }));
    const listed = notCarriedOver.map((each) => ({
      ...each,
      text: context.translate(`plan.import.reasons.${each.reason}`),
    }));
    const guesses = imported.guesses.map((each) => ({
      ...each,
      text: context.translate(`plan.import.guesses.${each.reason}`),
    }));
    if (options.json)
      context.print(
        JSON.stringify(
          { format, plan, notCarriedOver: listed, guesses, secrets: named, columns, ...(sheets && { sheet, sheets }) },
          null,
          2,
        ),
      );
    else {
      context.tell(
        context.translate('cli.import.understood', {
          format: context.translate(`plan.import.formats.${format}`),
          hosts: plan.hosts.length,
        }),
      );
      for (const { line, path, value, text } of listed) {
        context.tell(`${file}:${line}  ${[path, value].filter((part) => part !== '').join(': ')}  ${text}`);
      }
      for (const { line, path, value, text } of guesses) {
        const what = value.startsWith(path) ? value : [path, value].filter((part) => part !== '').join(': ');
        context.tell(context.translate('cli.import.guess', { place: `${file}:${line}`, what, text }));
      }
      for (const { name, kind, paths } of named) {
        context.tell(
          context.translate('cli.import.secret', { name, kind: kind.replaceAll('-', ''), count: paths.length }),
        );
      }
      if (typeof options.out !== 'string') context.print(planToYaml(plan).trimEnd());
    }
    if (typeof options.out === 'string') await write(context, options.out, planToYaml(plan));
    return exitCodes.done;
  },
};
export default command;

/** Lists the roles that `--rainbond` changed, and the addresses that the user has to fill in. */
function tellAdditions({ tell, translate }: CommandContext, given: Plan, plan: Plan): void {
  for (const { host, ...change } of roleChanges(given, plan))
    for (const [kind, roles] of Object.entries(change))
      if (roles.length > 0) tell(translate(`plans.roleChanges.${kind}`, { host, roles: roles.join(', ') }));
  for (const [slot, entry] of Object.entries(plan.entry))
    if ('address' in entry && entry.address === '')
      tell(translate('cli.import.address', { path: `entry.${slot}.address` }));
}

/** Parses `--column` values, which identify a column by number (`3=address`) or title (`Remarks=ignore`). */
function choicesOf(context: CommandContext, given: string[]): ColumnChoices {
  return Object.fromEntries(
    given.map((found) => {
      const [, column, word] = /^(.+)=([\w-]+)$/.exec(found) ?? [];
      const kind = columnKinds.find((each) => each.toLowerCase() === word?.replaceAll('-', '').toLowerCase());
      if (!kind)
        throw new UnreadableError(
          context.translate('cli.import.columnWrong', { found, kinds: columnKinds.join(', ') }),
        );
      return [column, kind];
    }),
  );
}

async function write(context: CommandContext, path: string, text: string): Promise<void> {
  try {
    await writeFile(context.resolve(path), text);
  } catch (error) {
    throw new UnreadableError(context.translate('cli.noFolder', { path, reason: reasonOf(error) }));
  }
}
