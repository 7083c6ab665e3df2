'use client';
import MenuItem from '@mui/material/MenuItem';
import Select from '@mui/material/Select';
import { useTranslations } from 'next-intl';
import { useState } from 'react';
import { planEditorUrl } from '@/components/plan-editor/editor-address';
import { type FieldsContextValue, FieldsProvider } from '@/components/plan-editor/editor-context';
import { FieldFindings } from '@/components/plan-editor/fields/plan-field';
import { SourcesFields } from '@/components/plan-editor/sources/sources-fields';
import Link from '@/components/ui/link';
import type { Finding } from '@/lib/plan/finding';
import type { Plan } from '@/lib/plan/schema';
import { sourceKindOf } from '@/lib/plan/sources/source-kind';
import type { Sources } from '@/lib/plan/sources/sources';
import { withOnlineSources } from './bundle-findings';

/** The mirror configuration of another plan. */
export type OtherSources = { id: string; name: string; sources: Sources };

type BundleSourcesProps = Pick<
  FieldsContextValue,
  'credentials' | 'addCredential' | 'actions' | 'measureSourcesUrl'
> & {
  plan: Plan;
  sources: Sources | undefined;
  findings: Finding[];
  others: OtherSources[];
  disabled: boolean;
  onChange: (sources: Sources | undefined) => void;
};

/** Selects download sources for an offline plan's bundle, because the plan has none. */
export function BundleSources({ plan, sources, findings, others, disabled, onChange, ...more }: BundleSourcesProps) {
  /** Resets the form when another plan's mirrors are copied, to discard unfinished input. */
  const [taken, setTaken] = useState(0);
  const online = withOnlineSources(plan, sources);
  const value: FieldsContextValue = {
    ...more,
    findings,
    readOnly: disabled,
    mirrorsOnHosts: false,
    edit: (next) => {
      const { artifacts } = next(online);
      if (artifacts.kind === 'online') onChange(artifacts.sources);
    },
  };
  if (online.artifacts.kind !== 'online') return null;
  return (
    <FieldsProvider plan={online} value={value}>
      <SourcesFields key={taken} artifacts={online.artifacts} />
      <FieldFindings findings={findings.filter(({ path }) => path === 'artifacts.sources.mirrors')} />
      {others.length > 0 && !disabled && (
        <OfPlan
          others={others}
          onTake={(table) => {
            onChange(table);
            setTaken((before) => before + 1);
          }}
        />
      )}
    </FieldsProvider>
  );
}

function OfPlan({ others, onTake }: { others: OtherSources[]; onTake: (sources: Sources) => void }) {
  const t = useTranslations('bundle.sources');
  return (
    <Select<string>
      displayEmpty
      value=""
      renderValue={() => t('ofOther')}
      aria-label={t('ofOther')}
      sx={{ alignSelf: 'flex-start', minWidth: 240, '& .MuiSelect-select': { color: 'var(--ink3)' } }}
      onChange={({ target }) => {
        const other = others.find(({ id }) => id === target.value);
        if (other) onTake(other.sources);
      }}
    >
      {others.map(({ id, name }) => (
        <MenuItem key={id} value={id}>
          {name}
        </MenuItem>
      ))}
    </Select>
  );
}

/** Summarizes an online plan's download sources and links to them in the editor. */
export function PlanSources({ planId, plan, usable }: { planId: string; plan: Plan; usable: boolean }) {
  const t = useTranslations('bundle.sources');
  const kinds = useTranslations('editor.sources.kinds');
  if (plan.artifacts.kind !== 'online') return null;
  return (
    <div role="status">
      {usable ? (
        t('ofPlan', { name: kinds(sourceKindOf(plan.artifacts)) })
      ) : (
        <span style={{ color: 'var(--bad)' }}>{t('wrong')}</span>
      )}{' '}
      <Link href={planEditorUrl(planId, 'artifacts')} style={{ textDecoration: 'underline' }}>
        {t('change')}
      </Link>
    </div>
  );
}
