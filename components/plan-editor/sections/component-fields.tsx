'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import { useState } from 'react';
import { Icon } from '@/components/ui/icons';
import { setRelease } from '@/lib/plan/edits/set-release';
import { type Component, componentReleases } from '@/lib/plan/releases/component-releases';
import { releasePattern } from '@/lib/plan/schema';
import { useFields, usePlan } from '../editor-context';
import { MutedText, TwoColumnFields } from '../editor-layout';
import { PlanField } from '../fields/plan-field';

/** Version overrides for components downloaded with Kubernetes. Rarely needed, so collapsed until one is set. */
export function ComponentFields({ components }: { components: readonly Component[] }) {
  const t = useTranslations('editor.kubernetes.components');
  const { readOnly, edit } = useFields();
  const typed = usePlan().kubernetes.components;
  const [open, setOpen] = useState(typed !== undefined);
  // Undo or another window may add an override. Stay expanded even if it is cleared later.
  if (!open && typed !== undefined) setOpen(true);
  if (!open && typed === undefined) {
    if (readOnly) return null;
    return (
      <Button sx={{ alignSelf: 'flex-start' }} onClick={() => setOpen(true)}>
        <Icon name="plus" size={14} />
        {t('open')}
      </Button>
    );
  }
  return (
    <div style={{ display: 'flex', flexDirection: 'column', gap: 12 }}>
      <div>
        <h2>{t('title')}</h2>
        <MutedText>{t('text')}</MutedText>
      </div>
      <TwoColumnFields>
        {components.map((component) => (
          <ReleaseField
            key={component}
            component={component}
            value={typed?.[component] ?? ''}
            onChange={(release) =>
              edit((now) => setRelease(now, component, release), `kubernetes.components.${component}`)
            }
          />
        ))}
      </TwoColumnFields>
    </div>
  );
}

type ReleaseFieldProps = { component: Component; value: string; onChange: (release: string) => void };

/** An invalid version stays in the field with an error, while the plan keeps the last valid one. */
function ReleaseField({ component, value, onChange }: ReleaseFieldProps) {
  const t = useTranslations('editor.kubernetes.components');
  const [draft, setDraft] = useState<string | null>(null);
  return (
    <PlanField
      mono
      path={`kubernetes.components.${component}`}
      label={component === 'cniPlugins' ? t('cniPlugins') : component}
      placeholder={componentReleases[component]}
      value={draft ?? value}
      wrong={draft === null ? null : t('wrong', { found: draft, usual: componentReleases[component] })}
      onChange={(text) => {
        // GitHub tags have a `v` prefix.
        const release = text.trim().replace(/^v/, '');
        const fits = release === '' || releasePattern.test(release);
        setDraft(fits ? null : release);
        if (fits) onChange(release);
      }}
    />
  );
}
