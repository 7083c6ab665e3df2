'use client';
import { useTranslations } from 'next-intl';
import { useState } from 'react';
import type { Plan } from '@/lib/plan/schema';
import { useEditor, usePlan } from '../editor-context';
import { PlanField } from '../fields/plan-field';

type Named = NonNullable<Plan['packageRepositories']>;
const path = 'packageRepositories';

const textOf = (named: Named) =>
  Object.entries(named)
    // Sort the entries, because the database doesn't preserve key order.
    .sort(([a], [b]) => a.localeCompare(b))
    .flatMap(([distribution, addresses]) => addresses.map((address) => `${distribution} ${address}`.trim()))
    .join('\n');

function namedIn(text: string): Named {
  const rows = text.split('\n').flatMap((line) => (line.trim() === '' ? [] : [line.trim().split(/\s+/)]));
  const groups = [...Map.groupBy(rows, ([distribution = '']) => distribution)];
  return Object.fromEntries(groups.map(([name, own]) => [name, own.map((words) => words.slice(1).join(' '))]));
}

/** Repositories or mounted ISOs that replace a distribution's public repositories, one per line. */
export function RepositoriesField() {
  const t = useTranslations('editor.repositories');
  const { packageRepositories = {} } = usePlan();
  const { edit } = useEditor();
  // The typed text is shown for as long as it matches the plan's entries.
  const [draft, setDraft] = useState('');
  const stored = textOf(packageRepositories);
  return (
    <PlanField
      mono
      rows={2}
      path={path}
      label={t('label')}
      hint={t('hint')}
      placeholder="kylin-v10 /mnt/kylin"
      value={textOf(namedIn(draft)) === stored ? draft : stored}
      onChange={(text) => {
        setDraft(text);
        edit(({ [path]: _before, ...now }) => (text.trim() === '' ? now : { ...now, [path]: namedIn(text) }), path);
      }}
    />
  );
}
