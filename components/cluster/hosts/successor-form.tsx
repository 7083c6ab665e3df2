'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import type { FormEvent } from 'react';
import { ErrorNotice } from '@/components/ui/error-notice';
import type { PlanHost } from '@/lib/plan/schema';
import { type EditedPlan, useNewHost } from './use-new-host';

export function ReplacementHostForm({ planId, lost, edited }: { planId: string; lost: PlanHost; edited: EditedPlan }) {
  const t = useTranslations('cluster.replace.form');
  const { name, address, internalAddress } = lost;
  const { fields, add, saving, problem } = useNewHost(planId, edited, lost, { name, address, internalAddress });
  const submit = (event: FormEvent) => {
    event.preventDefault();
    add();
  };
  return (
    <form noValidate onSubmit={submit} style={{ display: 'grid', gap: 8 }}>
      <div style={{ display: 'flex', flexWrap: 'wrap', alignItems: 'end', gap: 8 }}>
        {fields}
        <Button type="submit" variant="contained" loading={saving}>
          {t('add')}
        </Button>
      </div>
      {problem && <ErrorNotice title={problem} />}
    </form>
  );
}
