'use client';
import { useTranslations } from 'next-intl';
import { choices, type EntrySlot } from '@/lib/modules/choices';
import type { Entry } from '@/lib/modules/entry/of-plan';
import { onExistingCluster } from '@/lib/modules/of-plan';
import { newEntry } from '@/lib/plan/edits/services';
import type { Plan } from '@/lib/plan/schema';
import { useEditor, usePlan } from '../editor-context';
import { MutedText } from '../editor-layout';
import { ModuleForm } from '../fields/module-form';
import { useChoice } from '../fields/use-choice';
import { FaultToleranceOptions } from '../findings/loss-choices';
import { HostSecurityFields } from '../hosts/host-security-fields';
import { AdminNetworksField } from './admin-networks-field';

/** Step 2: entry points for the Kubernetes API and for applications. */
export function EntrySection() {
  const t = useTranslations('editor.entry');
  const existing = onExistingCluster(usePlan());
  return (
    <>
      {existing ? <MutedText>{t('asItIs')}</MutedText> : <EntryChoice slot="entry.api" />}
      <EntryChoice slot="entry.application" />
      <AdminNetworksField />
      <HostSecurityFields />
    </>
  );
}

function EntryChoice({ slot }: { slot: EntrySlot }) {
  const t = useTranslations('editor.entry');
  const modules = useTranslations('modules');
  const textOf = (key: string) => modules(`entry.${key}`);
  const plan = usePlan();
  const { edit } = useEditor();
  const field = slot === 'entry.api' ? 'api' : 'application';
  const chosen: Entry = plan.entry[field];
  const { of, leave } = useChoice(chosen, (kind) => newEntry(plan, slot, kind)[field] as Entry);
  const withEntry = (now: Plan, next: Entry): Plan => ({ ...now, entry: { ...now.entry, [field]: next } });
  // The application entry can only be shared if the plan has one.
  const kinds = choices[slot].filter(
    (kind) => kind !== 'application-entry' || plan.entry.application.kind !== 'none' || chosen.kind === kind,
  );
  return (
    <>
      <FaultToleranceOptions<Entry['kind']>
        path={slot}
        label={t(field)}
        value={chosen.kind}
        capability={field === 'api' ? 'kubernetes-api' : 'application-entry'}
        onChange={(kind) => {
          leave();
          const next = of(kind);
          edit((now) => withEntry(now, next), '');
        }}
        choices={kinds.map((kind) => ({
          value: kind,
          name: textOf(`${kind}.name`),
          text: textOf(`${kind}.text.${field}`),
          plan: kind === 'none' ? null : withEntry(plan, of(kind)),
        }))}
      />
      <ModuleForm section={slot} />
    </>
  );
}
