'use client';
import Checkbox from '@mui/material/Checkbox';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { type ReactNode, useId } from 'react';
import { OptionList } from '@/components/plan-editor/fields/option-list';
import { InputField } from '@/components/ui/input-field';
import { type BundleChoice, bundleArchitectures, bundleDistributions } from './bundle-choice';

const Groups = styled('div')({
  display: 'grid',
  gridTemplateColumns: 'repeat(3, minmax(0, 1fr))',
  gap: 20,
  maxWidth: 960,
  '& fieldset': { border: 0, margin: 0, padding: 0, minWidth: 0 },
  '& legend': { padding: 0, marginBottom: 2, fontSize: 12, fontWeight: 500, color: 'var(--ink2)' },
  '& .tick': { display: 'flex', alignItems: 'center', gap: 4, minHeight: 28 },
  '@media (max-width: 800px)': { gridTemplateColumns: '1fr' },
});

const Part = styled('section')({
  display: 'flex',
  flexDirection: 'column',
  gap: 12,
  maxWidth: 640,
  '& h2': { margin: '0 0 -4px', fontSize: 12, lineHeight: '16px', fontWeight: 500, color: 'var(--ink2)' },
});

type BundleFormProps = {
  version: string | null;
  later: string[];
  choice: BundleChoice;
  invalidPackage: string | undefined;
  disabled: boolean;
  onChange: (choice: BundleChoice) => void;
  /** The download source fields. */
  sources: ReactNode;
};

/** Selects the bundle's versions, distributions, architectures and destination. */
export function BundleForm({ version, later, choice, invalidPackage, disabled, onChange, sources }: BundleFormProps) {
  const t = useTranslations('bundle');
  const toFolder = choice.folder !== '';
  const ticks = <Key extends 'later' | 'distributions' | 'architectures'>(key: Key, all: readonly string[]) =>
    all.map((name) => (
      <Tick
        key={name}
        checked={(choice[key] as string[]).includes(name)}
        disabled={disabled}
        onChange={(on) =>
          onChange({
            ...choice,
            [key]: all.filter((each) => (each === name ? on : (choice[key] as string[]).includes(each))),
          })
        }
      >
        {name}
      </Tick>
    ));
  return (
    <>
      <Groups>
        {version !== null && (
          <fieldset>
            <legend>{t('kubernetes')}</legend>
            <Tick checked disabled>
              {t('ofPlan', { version })}
            </Tick>
            {ticks('later', later)}
          </fieldset>
        )}
        <fieldset>
          <legend>{t('distributions')}</legend>
          <div style={{ columns: '132px' }}>{ticks('distributions', bundleDistributions)}</div>
        </fieldset>
        <fieldset>
          <legend>{t('architectures')}</legend>
          {ticks('architectures', bundleArchitectures)}
        </fieldset>
      </Groups>
      <Part as="div">
        <InputField
          mono
          disabled={disabled}
          label={t('extra.label')}
          error={Boolean(invalidPackage)}
          hint={invalidPackage ? t('extra.invalid', { found: invalidPackage }) : t('extra.hint')}
          value={choice.extraPackages ?? ''}
          onChange={(extraPackages) => onChange({ ...choice, extraPackages })}
        />
      </Part>
      <Part aria-label={t('sources.title')}>
        <h2>{t('sources.title')}</h2>
        {sources}
      </Part>
      <Part aria-label={t('target')}>
        <h2>{t('target')}</h2>
        <OptionList<'archive' | 'folder'>
          label={t('target')}
          value={toFolder ? 'folder' : 'archive'}
          disabled={disabled}
          onChange={(target) => onChange({ ...choice, folder: target === 'folder' ? '/srv/bundle' : '' })}
          choices={[
            { value: 'archive', name: t('archive'), text: t('archiveText') },
            { value: 'folder', name: t('folder'), text: t('folderText') },
          ]}
        />
        {toFolder && (
          <InputField
            mono
            disabled={disabled}
            label={t('path')}
            value={choice.folder}
            // Fall back to '/', because an empty value selects the archive option and would hide the field during
            // typing.
            onChange={(folder) => onChange({ ...choice, folder: folder || '/' })}
          />
        )}
      </Part>
    </>
  );
}

type TickProps = { checked: boolean; disabled: boolean; onChange?: (on: boolean) => void; children: ReactNode };

function Tick({ checked, disabled, onChange, children }: TickProps) {
  const id = useId();
  return (
    <div className="tick">
      <Checkbox id={id} checked={checked} disabled={disabled} onChange={(_event, on) => onChange?.(on)} />
      <label htmlFor={id}>{children}</label>
    </div>
  );
}
