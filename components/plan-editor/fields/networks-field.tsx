'use client';
import { useTranslations } from 'next-intl';
import { useState } from 'react';
import { maxNetworkEntries, networkEntries } from '@/lib/plan/network/network-list';
import { PlanField } from './plan-field';

type NetworksFieldProps = {
  path: string;
  label: string;
  aside?: string;
  hint: string;
  entries: string[];
  onChange: (entries: string[]) => void;
};

/** A list of addresses and networks, one per line. */
export function NetworksField({ entries, onChange, hint, ...field }: NetworksFieldProps) {
  const t = useTranslations('editor.entry.admins');
  // Preserve the user's separators as long as the text matches the plan's entries.
  const [draft, setDraft] = useState('');
  const typed = networkEntries(draft);
  const isCurrent = typed.slice(0, maxNetworkEntries).join() === entries.join();
  const converted = isCurrent ? entries.filter((entry) => !draft.includes(entry)) : [];
  return (
    <PlanField
      {...field}
      mono
      rows={3}
      hint={converted.length > 0 ? `${t('converted', { networks: converted.join(', ') })} ${hint}` : hint}
      value={isCurrent ? draft : entries.join('\n')}
      wrong={typed.length > maxNetworkEntries ? t('tooMany', { most: maxNetworkEntries }) : null}
      onChange={(text) => {
        setDraft(text);
        onChange(networkEntries(text).slice(0, maxNetworkEntries));
      }}
    />
  );
}
