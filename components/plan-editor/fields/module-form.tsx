'use client';
import { useTranslations } from 'next-intl';
import { Fragment, type ReactNode, useId } from 'react';
import { CheckField } from '@/components/ui/check-field';
import { Field } from '@/components/ui/field';
import { Segmented } from '@/components/ui/segmented';
import type { Slot } from '@/lib/modules/choices';
import { form } from '@/lib/modules/lists/form';
import type { FormField } from '@/lib/modules/module';
import { setRole } from '@/lib/plan/edits/set-role';
import type { Plan } from '@/lib/plan/schema';
import { CredentialSelect } from '../credentials/credential-select';
import { useEditor, usePlan } from '../editor-context';
import { CheckGroup, MutedText, TwoColumnFields } from '../editor-layout';
import { DiskChoice } from '../hosts/disk-choice';
import { findingsAt } from '../section-status';
import { LockNote } from './lock-note';
import { OptionList } from './option-list';
import { DeclaredAvailabilityField, FieldFindings, PlanField, PlanNumber } from './plan-field';
import { isUntested } from './tested-choices';
import { UntestedNote } from './untested-mark';

type Values = Record<string, unknown>;
type AnyField = FormField<Values>;

/**
 * The plan sections that have module forms. Includes Rainbond, because some of its fields depend on the release line.
 */
type FormSection = Slot | 'rainbond';
type Choice = Values & { kind: string };

/** Splits a section such as `entry.api` into its plan path. The first segment also selects the modules. */
const wayTo = (section: FormSection) => section.split('.') as [keyof typeof form, string?];

function chosenAt(plan: Plan, section: FormSection): Choice {
  const [first, second] = wayTo(section);
  return (second ? (plan[first] as Values)[second] : plan[first]) as Choice;
}

function changedAt(plan: Plan, section: FormSection, change: Values): Plan {
  const [first, second] = wayTo(section);
  const next = { ...chosenAt(plan, section), ...change };
  return { ...plan, [first]: second ? { ...plan[first], [second]: next } : next };
}

export const fieldsOf = (section: FormSection, kind: string): readonly AnyField[] =>
  (form[wayTo(section)[0]] as Partial<Record<string, readonly AnyField[]>>)[kind] ?? [];

const isText = (field: AnyField): boolean => !field.as || field.as === 'text';

/** Fields that take half of the form's width. */
const isNarrow = (field: AnyField): boolean =>
  ['number', 'segments'].includes(field.as ?? '') ||
  (isText(field) && !('hint' in field && field.hint) && !('rows' in field && field.rows));

/** Renders the fields declared by the module selected for a section. */
export function ModuleForm({ section }: { section: FormSection }) {
  const plan = usePlan();
  const chosen = chosenAt(plan, section);
  const shown = fieldsOf(section, chosen.kind).filter(({ when }) => when?.(chosen) ?? true);
  const groups: AnyField[][] = [];
  for (const field of shown) {
    const last = groups.at(-1);
    if (last?.[0] && isNarrow(last[0]) && isNarrow(field)) last.push(field);
    else groups.push([field]);
  }
  return groups.map((fields) =>
    fields.length > 1 ? (
      <SideBySide key={keyOf(fields[0])} section={section} fields={fields} />
    ) : (
      fields.map((field) => <OneField key={keyOf(field)} section={section} field={field} />)
    ),
  );
}

/** Findings about a text field can be several sentences long, so they span the full width below its row. */
function SideBySide({ section, fields }: { section: FormSection; fields: AnyField[] }) {
  const id = useId();
  const { findings } = useEditor();
  const saidIn = (field: AnyField) => `${id}-${keyOf(field)}`;
  const rows = fields.flatMap((_, at) => (at % 2 === 0 ? [fields.slice(at, at + 2)] : []));
  return (
    <TwoColumnFields>
      {rows.map((row) => (
        <Fragment key={keyOf(row[0])}>
          {row.map((field) => (
            <OneField key={keyOf(field)} section={section} field={field} saidIn={saidIn(field)} />
          ))}
          {row.filter(isText).map((field) => (
            <FieldFindings
              key={saidIn(field)}
              id={saidIn(field)}
              findings={findingsAt(findings, `${section}.${keyOf(field)}`)}
              style={{ gridColumn: '1 / -1', marginTop: -12 }}
            />
          ))}
        </Fragment>
      ))}
    </TwoColumnFields>
  );
}

const keyOf = (field: AnyField | undefined): string =>
  !field ? '' : 'name' in field ? field.name : field.as === 'hosts' ? field.role : field.as;

function OneField({ section, field, saidIn }: { section: FormSection; field: AnyField; saidIn?: string }): ReactNode {
  const t = useTranslations('modules');
  const editor = useTranslations('editor');
  const plan = usePlan();
  const { edit, readOnly, locked } = useEditor();
  const chosen = chosenAt(plan, section);
  const key = keyOf(field);
  const path = `${section}.${key}`;
  const lock = locked?.[path];
  const texts = `${wayTo(section)[0]}.${chosen.kind.replaceAll('.', '_')}`;
  /** @param typed merges consecutive edits into one undo step */
  const set = (value: unknown, typed = true) =>
    edit((now) => changedAt(now, section, { [key]: value }), typed ? path : '');
  if (field.as === 'disks') return <DiskChoice of={field} />;
  if (field.as === 'note') return <MutedText>{t(`${texts}.note`)}</MutedText>;
  const label = field.as === 'declared' ? '' : t(`${texts}.fields.${key}`);
  // The mark on an untested module covers its fields.
  const markedField = isUntested(section, chosen.kind) ? undefined : `${section}(${chosen.kind}).${key}`;
  switch (field.as) {
    case 'declared':
      return <DeclaredAvailabilityField path={path} value={String(chosen.declared)} onChange={(text) => set(text)} />;
    case 'credential':
      return (
        <CredentialSelect
          place={section as 'etcd' | 'registry' | 'database'}
          path={path}
          label={label}
          value={String(chosen.credential)}
          onChange={(credential) => set(credential, false)}
        />
      );
    case 'hosts':
      return (
        <CheckGroup legend={label}>
          {plan.hosts.map((host, index) => (
            <CheckField
              disabled={readOnly}
              // biome-ignore lint/suspicious/noArrayIndexKey: the name is editable, so only the index is stable
              key={index}
              label={host.name || `#${index + 1}`}
              checked={host.roles.includes(field.role)}
              onChange={(has) => edit((now) => setRole(now, new Set([index]), field.role, has))}
            />
          ))}
        </CheckGroup>
      );
    case 'check':
      return (
        <CheckField
          disabled={readOnly || lock !== undefined}
          label={label}
          hint={
            <>
              {t(`${texts}.hints.${key}`)}
              {lock && <LockNote reason={lock} />}
            </>
          }
          checked={chosen[key] === true}
          onChange={(checked) => set(checked, false)}
        />
      );
    case 'segments':
      return (
        <Field label={label}>
          {() => (
            <>
              <Segmented<string>
                full
                label={label}
                value={String(chosen[key])}
                onChange={(value) => set(value, false)}
                options={field.of.map((value) => ({ value, label: value }))}
              />
              {markedField && isUntested(markedField, String(chosen[key])) && <UntestedNote />}
            </>
          )}
        </Field>
      );
    case 'options':
      return (
        <Field label={label}>
          {() => (
            <>
              <OptionList<string>
                field={markedField}
                label={label}
                value={String(chosen[key])}
                disabled={readOnly}
                onChange={(value) =>
                  edit((now) => changedAt(now, section, field.sets?.(value) ?? { [key]: value }), '')
                }
                choices={field.of.map((value) => ({
                  value,
                  name: t(`${texts}.options.${key}.${value}.name`),
                  text: t(`${texts}.options.${key}.${value}.text`),
                  disabled: lock !== undefined && value !== String(chosen[key]),
                }))}
              />
              {lock && <LockNote reason={lock} />}
            </>
          )}
        </Field>
      );
    case 'number':
      return (
        <PlanNumber
          mono
          path={path}
          label={label}
          min={field.min}
          max={field.max}
          unit={field.unit}
          whole={field.whole}
          value={chosen[key] as number | undefined}
          {...(field.optional && {
            aside: editor('optional'),
            hint: t(`${texts}.hints.${key}`),
            onClear: () => set(undefined),
          })}
          onChange={(value) => set(value)}
        />
      );
    case 'lines':
      return (
        <PlanField
          mono
          rows={field.rows}
          path={path}
          label={label}
          hint={t(`${texts}.hints.${key}`)}
          placeholder={field.placeholder}
          value={((chosen[key] ?? []) as string[]).join('\n')}
          onChange={(text) => set(text.split('\n').map((line) => line.trim()))}
        />
      );
    default:
      return (
        <PlanField
          mono
          rows={field.rows}
          path={path}
          label={label}
          hint={field.hint && t(`${texts}.hints.${key}`, field.hint === true ? {} : field.hint)}
          saidIn={saidIn}
          aside={field.optional && editor('optional')}
          placeholder={field.optional ? t(`${texts}.empty.${key}`) : field.placeholder}
          value={String(chosen[key])}
          // Don't trim multiline text such as a certificate.
          onChange={(text) => set(field.rows ? text : text.trim())}
        />
      );
  }
}
