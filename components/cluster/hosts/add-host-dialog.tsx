'use client';
import Dialog from '@mui/material/Dialog';
import { useTranslations } from 'next-intl';
import { useState } from 'react';
import { RolePicker } from '@/components/plan-editor/hosts/role-picker';
import { DialogForm } from '@/components/ui/dialog-form';
import { type PlanHost, type Role, roles } from '@/lib/plan/schema';
import { type EditedPlan, useNewHost } from './use-new-host';

type Props = {
  planId: string;
  edited: EditedPlan;
  /** The running host whose roles the new host inherits, or null if no host is being replaced. */
  replaces: PlanHost | null;
  onClose: () => void;
};

/** Adds a host to the plan. The host itself is unchanged until the user reviews and starts the install. */
export function AddHostDialog(props: Props) {
  const model = props.replaces ?? props.edited.plan.hosts.at(-1);
  return (
    <Dialog open onClose={props.onClose} fullWidth maxWidth="xs">
      {model && <AddHostForm {...props} model={model} />}
    </Dialog>
  );
}

function AddHostForm({ planId, edited, replaces, model, onClose }: Props & { model: PlanHost }) {
  const t = useTranslations('cluster');
  const [chosen, setChosen] = useState<Role[]>(['worker']);
  const like = replaces ?? { ...model, roles: roles.filter((role) => chosen.includes(role)) };
  const empty = { name: '', address: '', internalAddress: '' };
  const { fields, add, saving, problem } = useNewHost(planId, edited, like, empty);
  return (
    <DialogForm
      title={replaces ? t('hosts.replaceTitle', { host: model.name }) : t('hosts.addTitle')}
      act={t('replace.form.add')}
      busy={saving}
      disabled={like.roles.length === 0}
      failure={problem}
      onSubmit={() => add(onClose)}
      onClose={onClose}
    >
      <p style={{ margin: 0 }}>{t(replaces ? 'hosts.replaceText' : 'hosts.addText', { host: model.name })}</p>
      {fields}
      {!replaces && (
        <RolePicker
          label={t('nodes.roles')}
          has={(role) => chosen.includes(role)}
          onToggle={(role, has) => setChosen(has ? [...chosen, role] : chosen.filter((each) => each !== role))}
        />
      )}
    </DialogForm>
  );
}
