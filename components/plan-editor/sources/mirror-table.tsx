'use client';
import Button from '@mui/material/Button';
import IconButton from '@mui/material/IconButton';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { useRef, useState } from 'react';
import { Icon } from '@/components/ui/icons';
import { knownOrigins, originsInOrder, parseOriginHost } from '@/lib/plan/sources/source-kind';
import type { Sources } from '@/lib/plan/sources/sources';
import { useFields } from '../editor-context';
import { MutedText } from '../editor-layout';
import { PlanField } from '../fields/plan-field';

const Rows = styled('ul')({
  listStyle: 'none',
  margin: '0 0 8px',
  padding: 0,
  display: 'grid',
  gap: 8,
  '& li': { display: 'grid', gridTemplateColumns: 'minmax(0, 1fr) 28px', gap: 4, alignItems: 'start' },
  '& li > button': { marginTop: 24 },
});

const table = 'artifacts.sources.mirrors';
/** Placeholder path for the field that adds an origin; it doesn't exist in the plan. */
const newOrigin = 'artifacts.sources.new-origin';

type MirrorTableProps = {
  mirrors: Sources['mirrors'];
  /** Consecutive edits of the same `field` form one undo step. */
  onChange: (mirrors: Sources['mirrors'], field: string) => void;
};

/** Edits each origin's ordered list of mirror URLs. */
export function MirrorTable({ mirrors, onChange }: MirrorTableProps) {
  const t = useTranslations('editor.sources.table');
  const { readOnly } = useFields();
  const box = useRef<HTMLDivElement>(null);
  const find = (path: string) => box.current?.querySelector<HTMLElement>(`[data-path="${CSS.escape(path)}"]`);
  const remove = (origin: string) => {
    const { [origin]: _gone, ...rest } = mirrors;
    onChange(rest, '');
    // The pressed button is removed, so move keyboard focus.
    requestAnimationFrame(() => find(newOrigin)?.focus());
  };
  return (
    <div ref={box}>
      <Rows aria-label={t('title')}>
        {originsInOrder({ mirrors }).map((origin) => (
          <li key={origin}>
            <Addresses
              origin={origin}
              addresses={mirrors[origin] ?? []}
              onChange={(addresses) => onChange({ ...mirrors, [origin]: addresses }, `mirrors.${origin}`)}
            />
            <IconButton disabled={readOnly} aria-label={t('remove', { origin })} onClick={() => remove(origin)}>
              <Icon name="trash" size={14} />
            </IconButton>
          </li>
        ))}
      </Rows>
      {!readOnly && (
        <NewOrigin
          known={knownOrigins.filter((origin) => !Object.hasOwn(mirrors, origin))}
          onAdd={(origin) => {
            // If the origin already exists, only focus it.
            if (!Object.hasOwn(mirrors, origin)) onChange({ ...mirrors, [origin]: [] }, '');
            requestAnimationFrame(() => {
              // Don't steal focus if the user has moved to another field.
              if (document.activeElement?.closest('[data-new-origin]')) find(`${table}.${origin}`)?.focus();
            });
          }}
        />
      )}
      <MutedText style={{ marginTop: 6 }}>{t('complete')}</MutedText>
    </div>
  );
}

type AddressesProps = { origin: string; addresses: string[]; onChange: (addresses: string[]) => void };

/** One URL per line. Blank lines stay in the field while typing, but aren't stored in the plan. */
function Addresses({ origin, addresses, onChange }: AddressesProps) {
  const [typed, setTyped] = useState<string | null>(null);
  const linesOf = (text: string) => text.split('\n').flatMap((line) => line.trim() || []);
  // Discard the typed text if undo or a file import has changed the plan.
  const current = typed !== null && linesOf(typed).join('\n') === addresses.join('\n') ? typed : addresses.join('\n');
  return (
    <PlanField
      mono
      rows={1}
      path={`${table}.${origin}`}
      label={origin}
      placeholder={`https://mirror.corp.example/${origin}`}
      value={current}
      onChange={(text) => {
        setTyped(text);
        onChange(linesOf(text));
      }}
    />
  );
}

/** Adds an origin on click, Enter or blur. Invalid input stays in the field. */
function NewOrigin({ known, onAdd }: { known: string[]; onAdd: (origin: string) => void }) {
  const t = useTranslations('editor.sources.table');
  const [typed, setTyped] = useState('');
  const origin = parseOriginHost(typed);
  const add = () => {
    if (!origin) return;
    setTyped('');
    onAdd(origin);
  };
  return (
    <div
      data-new-origin
      style={{ display: 'grid', gridTemplateColumns: 'minmax(0, 1fr) auto', gap: 8, alignItems: 'start' }}
    >
      <PlanField
        mono
        hideLabel
        path={newOrigin}
        label={t('new')}
        placeholder={known[0] ?? 'registry.corp.example'}
        suggestions={known}
        value={typed}
        wrong={typed.trim() !== '' && !origin ? t('noOrigin', { found: typed.trim() }) : null}
        onChange={setTyped}
        onLeave={add}
      />
      {/* Prevent the field's blur, which would add the origin before the click. */}
      <Button onMouseDown={(event) => event.preventDefault()} onClick={add}>
        <Icon name="plus" size={14} />
        {t('add')}
      </Button>
    </div>
  );
}
