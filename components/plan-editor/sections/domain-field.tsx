'use client';
import { useTranslations } from 'next-intl';
import { useState } from 'react';
import { useDomainLabels } from '@/components/topology/use-domain-words';
import { domainsOf } from '@/lib/plan/edits/domains';
import { usePlan } from '../editor-context';
import { PlanField } from '../fields/plan-field';

type DomainFieldProps = {
  path: string;
  value: string;
  /** True if the hosts being edited have different values. */
  mixed?: boolean;
  onChange: (domain: string) => void;
};

/**
 * Selects or creates a host's failure domain, using the names shown in the diagram. Commits on blur, so that a partly
 * typed name doesn't create a domain.
 */
export function DomainField({ path, value, mixed = false, onChange }: DomainFieldProps) {
  const t = useTranslations('editor.hosts');
  const plan = usePlan();
  const [draft, setDraft] = useState<string | null>(null);
  const { domainName, nameIn } = useDomainLabels();
  const shown = value === '' ? '' : nameIn(plan, value);
  const leave = () => {
    if (draft !== null && draft.trim() !== shown) onChange(draft.trim());
    setDraft(null);
  };
  return (
    <PlanField
      path={path}
      label={t('failureDomain')}
      placeholder={mixed ? t('mixed') : t('failureDomainHint')}
      value={draft ?? shown}
      suggestions={domainsOf(plan).map(domainName)}
      onChange={(text) => setDraft(text)}
      onLeave={leave}
    />
  );
}
