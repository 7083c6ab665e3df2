import { z } from 'zod';
import type { Permission } from '@/lib/auth/permissions';
import type { Installed } from '@/lib/cluster/installed';
import type { RunView } from '@/lib/runs/view';

/** Form values, as they appear in the page's query string. */
export type Form = Record<string, string>;

/**
 * The definition of a cluster operation, shared by browser and server. Server-only code is in the operation's
 * `prepare.ts`. Messages: `operations.<name>`.
 */
export type Operation = {
  /** The run kind in the database and the API. */
  name: string;
  /** Required to preview or start the operation. */
  permission: Permission;
  /** Each field has a default. Enums are rendered as choices, and yes/no as a checkbox. */
  form: z.ZodObject<Record<string, z.ZodType<string>>>;
  /** Fields that accept any value. Their `choices` are only listed, by the message `form.<field>.known`. */
  typedFields?: string[];
  /** The previous page supplies the values, so the form is hidden. */
  chosenBefore?: true;
  /** The user must type the cluster name to confirm. `destroys` also means irreversible data loss. */
  danger?: 'typed' | 'destroys';
  /** Page path relative to the plan's URL. Defaults to `operations/<name>`. */
  page?: string;
  /** Path of the previous page, relative to the plan's URL. */
  back: string;
  /** Overrides `back` when the previous page depends on a form value. */
  backOf?: (form: Form) => string;
  /** Whether the cluster page lists the operation, on the `back` tab, with the message `cluster.about.<name>`. */
  offered?: (installed: Pick<Installed, 'plan'>) => boolean;
  /** How a successful run changes the cluster's recorded state. */
  leaves?: 'cluster' | 'no-cluster' | 'no-rainbond' | 'fewer-hosts' | 'newer-versions' | 'other-primary';
  /** The operation doesn't change the cluster, so its runs neither silence alerts nor prevent retrying an older run. */
  readOnly?: true;
  /** Where to redirect after starting, relative to the plan's URL. Defaults to the run page. */
  after?: (run: { number: number }, form: Form) => string;
  /** What a successful run shows: the cluster summary, or the messages under `done`. */
  outcome: 'cluster' | ((view: Pick<RunView, 'planId' | 'steps' | 'hosts'>) => Outcome);
  /** URL of a run's printable report, which accepts `?language=`. The link's label is `report.name`. */
  report?: (view: Pick<RunView, 'id'>) => string;
};

/**
 * Values for the messages `done.title` and `done.text`, and the target of the `done.next` link. A message can link to
 * the `url` value.
 */
export type Outcome = { values?: Record<string, string>; next: string };

/** The operation's URL, such as `/plans/<id>/cluster/uninstall?hosts=yes`. Default values are omitted. */
export function addressOf({ name, page, form: schema }: Operation, planId: string, form: Form = {}): string {
  const usual: Form = schema.parse({});
  const query = new URLSearchParams(Object.entries(form).filter(([field, value]) => value !== usual[field]));
  return `/plans/${planId}/${page ?? `operations/${name}`}${query.size > 0 ? `?${query}` : ''}`;
}

/** The options of an enum field; null for a free-text field. */
export function allowedFieldValues({ form }: Operation, field: string): string[] | null {
  const schema = form.shape[field];
  const inner = schema instanceof z.ZodDefault ? schema.unwrap() : schema;
  return inner instanceof z.ZodEnum ? inner.options.map(String) : null;
}

/** Reads the form from search parameters and applies defaults. `wrong` lists the invalid fields. */
export function readForm(
  operation: Operation,
  search: Record<string, string | string[] | undefined>,
): { form: Form; wrong: string[] } {
  const form = Object.fromEntries(
    Object.entries(operation.form.parse({})).map(([field, usual]) => {
      const found = search[field];
      const words = allowedFieldValues(operation, field);
      const usable = typeof found === 'string' && (words === null || words.includes(found));
      return [field, usable ? found.trim() : usual];
    }),
  );
  const { error } = operation.form.safeParse(form);
  return { form, wrong: [...new Set(error?.issues.map(({ path }) => String(path[0])))] };
}
