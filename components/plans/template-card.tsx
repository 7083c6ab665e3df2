'use client';
import Button from '@mui/material/Button';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { useMemo } from 'react';
import { TopologyThumb } from '@/components/topology/thumb';
import type { StateName } from '@/components/ui/glyph';
import { Glyph } from '@/components/ui/state';
import { headlineOf } from '@/lib/plan/availability/headline';
import { modelOf } from '@/lib/plan/availability/model';
import { analyzeFaultTolerance } from '@/lib/plan/availability/survives';
import { toleranceOf } from '@/lib/plan/availability/tolerance';
import type { HostLayout } from '@/lib/plan/new-plan';
import { requestedPlan } from '@/lib/plan/plan-request';
import type { Plan } from '@/lib/plan/schema';
import { hostLabel } from './host-label';

const Card = styled('section')({
  display: 'flex',
  flexDirection: 'column',
  background: 'var(--surface)',
  border: '1px solid var(--line2)',
  borderRadius: 10,
  overflow: 'clip',
  '&:focus-within': { borderColor: 'var(--acc)', boxShadow: '0 0 0 1px var(--acc)' },
  '& .picture': {
    height: 172,
    display: 'flex',
    alignItems: 'center',
    justifyContent: 'center',
    borderBottom: '1px solid var(--line)',
    background: 'var(--bg) radial-gradient(var(--grid) 1px, transparent 1px) 0 0 / 16px 16px',
  },
  '& .body': { padding: '14px 18px 12px', flex: 1 },
  '& h2': { fontSize: 15, lineHeight: '22px', fontWeight: 600, margin: 0 },
  '& p': { margin: '2px 0 0', minHeight: 40, color: 'var(--ink2)' },
  '& ul': { listStyle: 'none', margin: '10px 0 0', padding: 0, display: 'grid', gap: 4 },
  '& li': { display: 'flex', alignItems: 'center', gap: 8 },
  '& .foot': {
    display: 'flex',
    alignItems: 'center',
    padding: '10px 12px 10px 18px',
    borderTop: '1px solid var(--line)',
    fontSize: 12,
    color: 'var(--ink3)',
  },
});

type TemplateCardProps = { template: Exclude<HostLayout, 'one-host' | 'empty'>; first: boolean; onUse: () => void };

/** A Rainbond template with its fault tolerance, computed from the plan that it creates. */
export function TemplateCard({ template, first, onUse }: TemplateCardProps) {
  const t = useTranslations('plans');
  const plan = useMemo(
    () => requestedPlan({ name: 'template', template, rainbond: true, exampleRacks: false }),
    [template],
  );
  const lines = useMemo(() => templateLines(plan), [plan]);
  return (
    <Card aria-label={t(`templates.${template}.name`)}>
      <div className="picture">
        <TopologyThumb plan={plan} width={336} height={136} inside={plan.hosts.map((host) => t(hostLabel(host)))} />
      </div>
      <div className="body">
        <h2>{t(`templates.${template}.name`)}</h2>
        <p>{t(`templates.${template}.text`)}</p>
        <ul>
          {lines.map(({ state, key, values }) => (
            <li key={key}>
              <Glyph of={state} size={14} />
              {t(key, values)}
            </li>
          ))}
        </ul>
      </div>
      <div className="foot">
        <span style={{ flex: 1 }}>{t(`templates.${template}.size`)}</span>
        <Button
          autoFocus={first}
          variant={first ? 'contained' : 'outlined'}
          sx={{ height: 28, fontSize: 12 }}
          aria-label={`${t('empty.use')}: ${t(`templates.${template}.name`)}`}
          onClick={onUse}
        >
          {t('empty.use')}
          {first && <span style={{ fontSize: 11, fontWeight: 400, opacity: 0.72 }}>{t('empty.enter')}</span>}
        </Button>
      </div>
    </Card>
  );
}

/** A message key under `plans`, with its values. */
export type TemplateLine = {
  state: StateName;
  key: 'tolerates' | 'pairs' | 'quorum';
  values: Record<string, number>;
};

/** Computes a template's tolerance of single and double host failures from the plan that it creates. */
export function templateLines(plan: Plan): TemplateLine[] {
  const model = modelOf(plan);
  const found = analyzeFaultTolerance(model);
  const { tolerates } = headlineOf(model, found);
  const first: TemplateLine = {
    state: tolerates > 0 ? 'passed' : 'failed',
    key: 'tolerates',
    values: { count: tolerates },
  };
  if (tolerates !== 1) return [first];
  if (found.two.survived > 0) return [first, { state: 'degraded', key: 'pairs', values: found.two }];
  const { need, of: members } = toleranceOf(model, 'etcd-quorum');
  return [first, { state: 'failed', key: 'quorum', values: { over: tolerates + 1, quorum: need, members } }];
}
