'use client';
import InputAdornment from '@mui/material/InputAdornment';
import { styled } from '@mui/material/styles';
import TextField from '@mui/material/TextField';
import { useTranslations } from 'next-intl';
import { type CSSProperties, type ReactNode, useState } from 'react';
import { Field } from '@/components/ui/field';
import { findingGlyphs } from '@/components/ui/finding-tones';
import { Glyph } from '@/components/ui/glyph';
import { useFindingText } from '@/components/ui/use-finding-text';
import type { Finding } from '@/lib/plan/finding';
import { useFields } from '../editor-context';
import { FieldFix } from '../findings/finding-fix';
import { findingsAt } from '../section-status';
import { LockNote } from './lock-note';

const Said = styled('div')({
  display: 'flex',
  gap: 6,
  marginTop: 4,
  fontSize: 12,
  lineHeight: '16px',
  color: 'var(--ink2)',
  overflowWrap: 'anywhere',
  '& svg': { marginTop: 2 },
  '&[data-severity="block"]': { color: 'var(--bad)' },
  '&[data-severity="warn"]': { color: 'var(--warn)' },
});

/** Lists a field's findings below it. */
export function FieldFindings({ findings, id, style }: { findings: Finding[]; id?: string; style?: CSSProperties }) {
  const text = useFindingText();
  const t = useTranslations('ui');
  return (
    <div id={id} hidden={findings.length === 0} style={style}>
      {findings.map((finding) => {
        const { title, detail } = text(finding);
        return (
          <Said key={`${finding.id} ${title} ${detail}`} data-severity={finding.severity}>
            <Glyph of={findingGlyphs[finding.severity]} size={12} />
            <span style={{ minWidth: 0 }}>
              {t('sentences', { first: title, second: detail })}
              <FieldFix finding={finding} />
            </span>
          </Said>
        );
      })}
    </div>
  );
}

type PlanFieldProps = {
  /** The field's path in the plan. Used to look up its findings and to merge typing into one undo step. */
  path: string;
  label: string;
  value: string;
  onChange: (value: string) => void;
  hint?: ReactNode;
  aside?: ReactNode;
  placeholder?: string;
  mono?: boolean;
  unit?: string;
  /** Exposes the label only to screen readers. */
  hideLabel?: boolean;
  /** IDs of other elements that show this field's findings. By default, findings appear below the field. */
  saidIn?: string;
  /** Validation error for input that can't be stored in the plan. */
  wrong?: string | null;
  rows?: number;
  inputMode?: 'text' | 'numeric' | 'decimal';
  /** Autocomplete suggestions. */
  suggestions?: readonly string[];
  /** Called on blur or Enter. */
  onLeave?: () => void;
};

/** A labelled text field for a plan value, with its findings below. */
export function PlanField(props: PlanFieldProps) {
  const {
    path,
    label,
    value,
    onChange,
    hint,
    aside,
    placeholder,
    mono = false,
    unit,
    hideLabel,
    saidIn,
    wrong,
    rows,
    inputMode,
    suggestions,
    onLeave,
  } = props;
  const { findings, readOnly, locked } = useFields();
  // Don't lock the field while typing: a partly typed name may match an installed host.
  const [typing, setTyping] = useState(false);
  const lock = typing ? undefined : locked?.[path];
  const said = findingsAt(findings, path);
  return (
    <Field label={label} aside={aside} hideLabel={hideLabel}>
      {({ id }) => (
        <>
          <TextField
            id={id}
            value={value}
            placeholder={placeholder}
            error={Boolean(wrong) || said.some((finding) => finding.severity === 'block')}
            multiline={rows !== undefined}
            minRows={rows}
            maxRows={rows === undefined ? undefined : rows * 3}
            onChange={(event) => {
              setTyping(true);
              onChange(event.target.value);
            }}
            onBlur={() => {
              setTyping(false);
              onLeave?.();
            }}
            sx={lock && { '& .MuiInputBase-root': { background: 'var(--sunken)' } }}
            onKeyDown={(event) => event.key === 'Enter' && onLeave?.()}
            slotProps={{
              htmlInput: {
                readOnly: readOnly || lock !== undefined,
                inputMode,
                spellCheck: false,
                autoComplete: 'off',
                'aria-describedby': lock && saidIn ? `${id}-said ${saidIn}` : (saidIn ?? `${id}-said`),
                'data-path': path,
                list: suggestions && `${id}-suggestions`,
                ...(mono && { style: { fontFamily: 'var(--mono)', fontSize: 12 } }),
              },
              input: unit ? { endAdornment: <InputAdornment position="end">{unit}</InputAdornment> } : undefined,
            }}
          />
          {suggestions && (
            <datalist id={`${id}-suggestions`}>
              {suggestions.map((each) => (
                <option key={each} value={each} />
              ))}
            </datalist>
          )}
          <div id={`${id}-said`}>
            {wrong && (
              <Said data-severity="block">
                <Glyph of={findingGlyphs.block} size={12} />
                <span>{wrong}</span>
              </Said>
            )}
            {lock && <LockNote reason={lock} />}
            {hint && <div style={{ marginTop: 4, fontSize: 12, lineHeight: '16px', color: 'var(--ink3)' }}>{hint}</div>}
            {saidIn === undefined && <FieldFindings findings={said} />}
          </div>
        </>
      )}
    </Field>
  );
}

type NumberFieldProps = Omit<PlanFieldProps, 'value' | 'onChange' | 'rows' | 'wrong'> & {
  value: number | undefined;
  /** Makes the number optional. */
  onClear?: () => void;
  min: number;
  max: number;
  whole?: boolean;
  onChange: (value: number) => void;
};

/** A numeric plan field. Invalid input stays in the field with an error, while the plan keeps the last valid value. */
export function PlanNumber({ value, min, max, whole = true, onChange, onClear, ...rest }: NumberFieldProps) {
  const t = useTranslations('editor');
  const [draft, setDraft] = useState<string | null>(null);
  const valid = (text: string) => {
    const number = Number(text);
    return text.trim() !== '' && number >= min && number <= max && (!whole || Number.isInteger(number));
  };
  const wrong = draft !== null && !valid(draft);
  const kind = whole ? 'whole' : 'any';
  return (
    <PlanField
      {...rest}
      value={draft ?? String(value ?? '')}
      inputMode={whole ? 'numeric' : 'decimal'}
      wrong={wrong ? t('numberWrong', { found: draft.trim() || '–', kind, min: String(min), max: String(max) }) : null}
      onChange={(text) => {
        const cleared = onClear && text.trim() === '';
        setDraft(cleared || valid(text) ? null : text);
        if (cleared) onClear();
        if (valid(text)) onChange(Number(text));
      }}
    />
  );
}

type DeclaredFieldProps = Pick<PlanFieldProps, 'path' | 'value' | 'onChange'>;

/** Edits the declared availability of an external service. The availability model reports this value unverified. */
export function DeclaredAvailabilityField(props: DeclaredFieldProps) {
  const t = useTranslations('editor.services');
  return <PlanField {...props} label={t('declared')} aside={t('optional')} placeholder={t('declaredHint')} />;
}
