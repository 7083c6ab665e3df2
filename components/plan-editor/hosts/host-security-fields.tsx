'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import { OptionList } from '@/components/plan-editor/fields/option-list';
import { Field } from '@/components/ui/field';
import { onExistingCluster } from '@/lib/modules/of-plan';
import { useEditor, usePlan } from '../editor-context';

const options = { hostFirewall: ['keep', 'disable'], selinux: ['permissive', 'keep'] } as const;

/** Edits the host firewall and SELinux settings, and shows the ports that external firewalls must allow. */
export function HostSecurityFields() {
  const t = useTranslations('editor.security');
  const { planId } = useEditor();
  const managed = !onExistingCluster(usePlan());
  return (
    <>
      <div>
        <Button size="small" href={`/api/plans/${planId}/export?format=ports`} download>
          {t('ports')}
        </Button>
      </div>
      {managed && <SecurityChoice field="hostFirewall" />}
      {managed && <SecurityChoice field="selinux" />}
    </>
  );
}

function SecurityChoice({ field }: { field: keyof typeof options }) {
  const t = useTranslations(`editor.security.${field}`);
  const chosen = usePlan()[field];
  const { edit, readOnly } = useEditor();
  // Older plans lack this field. Their behavior depends on the host's OS until the user selects a value.
  const values = [...options[field], ...(chosen ? [] : ['unset'])];
  return (
    <Field label={t('label')}>
      {() => (
        <OptionList<string>
          field={field}
          label={t('label')}
          value={chosen ?? 'unset'}
          disabled={readOnly}
          onChange={(value) => edit((now) => ({ ...now, [field]: value }), '')}
          choices={values.map((value) => ({ value, name: t(`${value}.name`), text: t(`${value}.text`) }))}
        />
      )}
    </Field>
  );
}
