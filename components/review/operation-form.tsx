'use client';
import Button from '@mui/material/Button';
import Checkbox from '@mui/material/Checkbox';
import FormControlLabel from '@mui/material/FormControlLabel';
import { useTranslations } from 'next-intl';
import { ChoiceField } from '@/components/plans/choice-field';
import { Field } from '@/components/ui/field';
import { InputField } from '@/components/ui/input-field';
import { Segmented } from '@/components/ui/segmented';
import { allowedFieldValues, type Form, type Operation } from '@/lib/operations/operation';
import type { PreparedOperation } from '@/lib/operations/prepared';
import { SummarySection } from './review-frame';
import { useOperationText } from './use-operation-text';

type OperationFormProps = {
  operation: Operation;
  form: Form;
  /** Fields that were invalid in the last submission. */
  wrong: string[];
  choices: NonNullable<PreparedOperation['choices']>;
  /** Number of hosts in the plan. */
  all: number;
  /** Whether there are risks to accept. */
  risks: boolean;
  busy: boolean;
  onChange: (form: Form) => void;
  /** Compiles the runbook from these values. */
  onShow: (form: Form) => void;
};

/** An operation's options. Selections apply immediately; typed values apply when the form is submitted. */
export function OperationForm(props: OperationFormProps) {
  const { operation, form, wrong, choices, all, risks, busy, onChange, onShow } = props;
  const t = useTranslations('review');
  const { said, has } = useOperationText(operation.name);
  const fields = Object.keys(form)
    .filter((field) => field !== 'accept' || risks || form.accept === 'yes')
    .map((field) => ({ field, words: allowedFieldValues(operation, field) }));
  const text = (field: string, part: string) => String(said({ text: `form.${field}.${part}`, values: { all } }));
  /** Changing any other field withdraws the risk acceptance, which covered only the previous values. */
  const changed = (field: string, value: string): Form => ({
    ...form,
    ...(field !== 'accept' && 'accept' in form && { accept: 'no' }),
    [field]: value,
  });
  const hint = (field: string) => (has(`form.${field}.hint`) ? text(field, 'hint') : undefined);
  const known = (field: string) => {
    const values = choices[field]?.map((choice) => choice.text) ?? [];
    return values.length > 0 ? String(said({ text: `form.${field}.known`, values: { values } })) : undefined;
  };
  return (
    <SummarySection>
      <form
        noValidate
        style={{ display: 'grid', gap: 12 }}
        onSubmit={(event) => {
          event.preventDefault();
          onShow(form);
        }}
      >
        {fields.map(({ field, words }) => {
          const value = form[field] ?? '';
          const label = text(field, 'label');
          const bad = wrong.includes(field);
          if (words?.includes('yes'))
            return (
              <FormControlLabel
                key={field}
                sx={{ ml: '-4px', '& .MuiFormControlLabel-label': { fontSize: 13 } }}
                control={
                  <Checkbox
                    checked={value === 'yes'}
                    onChange={({ target }) => onShow(changed(field, target.checked ? 'yes' : 'no'))}
                  />
                }
                label={label}
              />
            );
          if (words)
            return (
              <Field key={field} label={label}>
                {() => (
                  <Segmented
                    full
                    label={label}
                    value={value}
                    options={words.map((word) => ({ value: word, label: text(field, word) }))}
                    onChange={(word) => onShow(changed(field, word))}
                  />
                )}
              </Field>
            );
          if (choices[field] && !operation.typedFields?.includes(field))
            return (
              <ChoiceField
                key={field}
                label={label}
                {...(hint(field) && { hint: hint(field) })}
                value={value}
                choices={choices[field]}
                onChange={(chosen) => onChange(changed(field, chosen))}
              />
            );
          return (
            <InputField
              mono
              key={field}
              label={label}
              hint={bad ? text(field, 'wrong') : (known(field) ?? hint(field))}
              error={bad}
              value={value}
              onChange={(typed) => onChange(changed(field, typed))}
            />
          );
        })}
        {fields.some(({ words }) => words === null) && (
          <Button type="submit" loading={busy} sx={{ justifySelf: 'start' }}>
            {t('show')}
          </Button>
        )}
      </form>
    </SummarySection>
  );
}
