'use client';
import { useTranslations } from 'next-intl';
import { useMemo } from 'react';
import { State, type StateName } from '@/components/ui/state';
import { modelOf } from '@/lib/plan/availability/model';
import type { CapabilityId } from '@/lib/plan/availability/requirement';
import { type ToleranceKind, toleranceOf } from '@/lib/plan/availability/tolerance';
import { changesOf } from '@/lib/plan/changes/changes';
import type { Plan } from '@/lib/plan/schema';
import { useEditor } from '../editor-context';
import { LockNote } from '../fields/lock-note';
import { type Choice, OptionList } from '../fields/option-list';

type LossChoice<T extends string> = Omit<Choice<T>, 'aside'> & {
  /** The plan with this option applied; null if it can't be evaluated. */
  plan: Plan | null;
};

type LossChoicesProps<T extends string> = {
  /** The field's path in the plan, such as `entry.api`. */
  path: string;
  label: string;
  value: T;
  choices: LossChoice<T>[];
  onChange: (value: T) => void;
  capability: CapabilityId;
};

/** An option list that shows how many host failures the plan would tolerate with each option. */
export function FaultToleranceOptions<T extends string>({
  path,
  label,
  value,
  choices,
  onChange,
  capability,
}: LossChoicesProps<T>) {
  const t = useTranslations('editor.survival');
  const { readOnly, installed } = useEditor();
  const locks = choices.map(({ plan, value: kind }) => {
    const changes = installed && plan && kind !== value ? changesOf(installed, plan) : [];
    const verdict = changes.find((change) => change.path === `${path}.kind`)?.verdict;
    return verdict?.class === 'fixed' ? verdict.reason : undefined;
  });
  const lock = locks.find(Boolean);
  return (
    <div>
      <div style={{ display: 'flex', justifyContent: 'space-between', marginBottom: 6, fontSize: 12, fontWeight: 500 }}>
        <h2>{label}</h2>
        <span style={{ color: 'var(--ink3)' }}>{t('lossOf')}</span>
      </div>
      <OptionList<T>
        label={label}
        // Without plans, the section is unused, like etcd under Rainbond 6.x.
        field={choices.some(({ plan }) => plan) ? path : undefined}
        value={value}
        disabled={readOnly}
        onChange={onChange}
        choices={choices.map(({ plan, ...choice }, index) => ({
          ...choice,
          ...(locks[index] && { disabled: true }),
          aside: plan && <Survives plan={plan} capability={capability} />,
        }))}
      />
      {lock && <LockNote reason={lock} />}
    </div>
  );
}

/** An external entry point has its declared availability, regardless of its backends. */
const entries: CapabilityId[] = ['kubernetes-api', 'application-entry'];

const glyphs: Record<ToleranceKind, StateName> = {
  survives: 'passed',
  'as-declared': 'declared',
  'single-point': 'failed',
  missing: 'failed',
};

function Survives({ plan, capability }: { plan: Plan; capability: CapabilityId }) {
  const t = useTranslations('editor.survival');
  const tolerance = useMemo(() => {
    const model = modelOf(plan);
    return model.capabilities.some(({ id }) => id === capability) ? toleranceOf(model, capability) : null;
  }, [plan, capability]);
  if (!tolerance) return null;
  const { endurance, tolerates } = tolerance;
  const declared = endurance === 'as-declared' || (entries.includes(capability) && tolerance.declared.length > 0);
  return (
    <State
      of={declared && endurance !== 'single-point' ? 'declared' : glyphs[endurance]}
      quiet
      label={declared && endurance !== 'single-point' ? t('asDeclared') : t('hosts', { count: tolerates })}
    />
  );
}
