'use client';
import { useTranslations } from 'next-intl';
import { CheckField } from '@/components/ui/check-field';
import { distributionOf } from '@/lib/modules/of-plan';
import { applicableKubernetesSwitches } from '@/lib/plan/kubernetes/new-kubernetes';
import { useEditor, usePlan } from '../editor-context';
import { CheckGroup } from '../editor-layout';
import { LockNote } from '../fields/lock-note';

/**
 * Toggles for encryption, audit logging, fast failover and metrics-server. Shows only those that apply to the cluster.
 */
export function KubernetesSwitches() {
  const t = useTranslations('editor.kubernetes.switches');
  const plan = usePlan();
  const { edit, readOnly, locked } = useEditor();
  // Unlike the other switches, `allowCgroupV1` is off in new plans.
  const names = [
    ...applicableKubernetesSwitches(plan),
    ...(distributionOf(plan).made ? (['allowCgroupV1'] as const) : []),
  ];
  return (
    <CheckGroup legend={t('legend')}>
      {names.map((name) => {
        const lock = locked?.[`kubernetes.${name}`];
        return (
          <div key={name} data-path={`kubernetes.${name}`}>
            <CheckField
              disabled={readOnly || lock !== undefined}
              label={t(`${name}.label`)}
              hint={
                <>
                  {t(`${name}.hint`)}
                  {lock && <LockNote reason={lock} />}
                </>
              }
              checked={plan.kubernetes[name] === true}
              onChange={(checked) =>
                edit((now) => ({ ...now, kubernetes: { ...now.kubernetes, [name]: checked } }), '')
              }
            />
          </div>
        );
      })}
    </CheckGroup>
  );
}
