'use client';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'next-intl';
import { useState, useTransition } from 'react';
import type { EditorActions } from '@/components/plan-editor/editor-actions';
import { InputField } from '@/components/ui/input-field';
import { useErrorText } from '@/components/ui/use-error-text';
import { offline } from '@/lib/auth/action-failure';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import { addReplacementHost, type ReplacementHost, wrongFields } from './replacements';

/** The plan's latest revision and the server action that saves it. */
export type EditedPlan = { plan: Plan; revision: number; save: EditorActions['savePlan'] };

/**
 * Returns form fields for a new host, and an `add` function that saves the host with the roles and SSH login of `like`.
 */
export function useNewHost(planId: string, edited: EditedPlan, like: PlanHost, initial: ReplacementHost) {
  const t = useTranslations('cluster.replace.form');
  const errorText = useErrorText();
  const router = useRouter();
  const [host, setHost] = useState(initial);
  const [wrong, setWrong] = useState<string[]>([]);
  const [problem, setProblem] = useState('');
  const [saving, startSaving] = useTransition();
  const add = (added?: () => void) => {
    const found = wrongFields(edited.plan, host);
    setWrong(found);
    setProblem(found.map((field) => t(`wrong.${field}`)).join(' '));
    if (found.length > 0) return;
    startSaving(async () => {
      const plan = addReplacementHost(edited.plan, like, host);
      const answer = await edited.save({ planId, baseRevision: edited.revision, plan }).catch(offline);
      if (!answer.ok) return setProblem(errorText(answer.error));
      if (answer.data.kind === 'saved') added?.();
      else setProblem(t('conflict'));
      router.refresh();
    });
  };
  const names: (keyof ReplacementHost)[] = like.internalAddress
    ? ['name', 'address', 'internalAddress']
    : ['name', 'address'];
  const fields = names.map((field) => (
    <InputField
      mono
      key={field}
      label={t(field)}
      error={wrong.includes(field)}
      value={host[field]}
      onChange={(value) => setHost({ ...host, [field]: value.trim() })}
    />
  ));
  return { fields, add, saving, problem };
}
