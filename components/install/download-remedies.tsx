'use client';
import Button from '@mui/material/Button';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { useState } from 'react';
import { bundlePageUrl } from '@/components/bundle/bundle-address';
import { fromSummary, planEditorUrl } from '@/components/plan-editor/editor-address';
import { InputField } from '@/components/ui/input-field';
import Link from '@/components/ui/link';
import type { Plan } from '@/lib/plan/schema';
import { withChinaMirrors, withDownloadProxy } from '@/lib/plan/sources/change-sources';

const Group = styled('fieldset')({
  display: 'grid',
  gap: 8,
  minWidth: 0,
  margin: 0,
  padding: '0 0 12px 24px',
  border: 0,
  '& form': { display: 'grid', gap: 8 },
  '& .buttons': { display: 'flex', flexWrap: 'wrap', gap: 8 },
  '& .MuiButton-root': { height: 28, fontSize: 12 },
});

type Props = { planId: string; plan: Plan; saving: boolean; onSave: (plan: Plan) => void };

const remedies = {
  proxy: {
    placeholder: 'http://proxy.example:3128',
    apply: withDownloadProxy,
    more: (planId: string) => planEditorUrl(planId, 'artifacts', fromSummary),
  },
  bundle: {
    placeholder: '/srv/slipway/bundle',
    apply: (plan: Plan, folder: string): Plan | null =>
      folder.startsWith('/') ? { ...plan, artifacts: { kind: 'bundle', folder } } : null,
    more: bundlePageUrl,
  },
};
type Remedy = keyof typeof remedies;

/** Offers mirrors, a proxy or a bundle when downloads fail. Saving the plan starts preflight again. */
export function DownloadRemedies({ labelledBy, ...props }: Props & { labelledBy: string }) {
  const t = useTranslations('install.downloads');
  const [open, setOpen] = useState<Remedy | null>(null);
  const mirrored = withChinaMirrors(props.plan);
  return (
    <Group aria-labelledby={labelledBy}>
      <div className="buttons">
        {mirrored && (
          <Button disabled={props.saving} onClick={() => props.onSave(mirrored)}>
            {t('china')}
          </Button>
        )}
        {(['proxy', 'bundle'] as const).map((remedy) => (
          <Button key={remedy} aria-expanded={open === remedy} onClick={() => setOpen(open === remedy ? null : remedy)}>
            {t(`${remedy}.open`)}
          </Button>
        ))}
      </div>
      {open && <RemedyForm key={open} remedy={open} {...props} />}
    </Group>
  );
}

function RemedyForm({ remedy, planId, plan, saving, onSave }: Props & { remedy: Remedy }) {
  const t = useTranslations('install.downloads');
  const [value, setValue] = useState('');
  const [invalid, setInvalid] = useState(false);
  const { placeholder, apply, more } = remedies[remedy];
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        const next = apply(plan, value.trim());
        setInvalid(next === null);
        if (next) onSave(next);
      }}
    >
      <InputField
        mono
        autoFocus
        {...{ value, placeholder }}
        label={t(`${remedy}.label`)}
        error={invalid}
        hint={
          invalid ? (
            <span role="alert" style={{ color: 'var(--bad)' }}>
              {t(`${remedy}.invalid`)}
            </span>
          ) : (
            t(`${remedy}.hint`)
          )
        }
        onChange={setValue}
      />
      <div className="buttons">
        <Button type="submit" variant="contained" loading={saving}>
          {t('save')}
        </Button>
        <Button variant="text" component={Link} href={more(planId)}>
          {t(`${remedy}.more`)}
        </Button>
      </div>
    </form>
  );
}
