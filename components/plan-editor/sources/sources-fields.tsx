'use client';
import Button from '@mui/material/Button';
import { useFormatter, useTranslations } from 'next-intl';
import { useState } from 'react';
import { useFields, usePlan } from '@/components/plan-editor/editor-context';
import { MutedText } from '@/components/plan-editor/editor-layout';
import { OptionList } from '@/components/plan-editor/fields/option-list';
import { PlanField } from '@/components/plan-editor/fields/plan-field';
import { DownloadProxyFields } from '@/components/plan-editor/sources/download-proxy-fields';
import { MirrorLogins } from '@/components/plan-editor/sources/mirror-logins';
import { MirrorTable } from '@/components/plan-editor/sources/mirror-table';
import { MirrorsFile } from '@/components/plan-editor/sources/mirrors-file';
import { useMeasuredSources } from '@/components/plan-editor/sources/use-measured-sources';
import { Icon } from '@/components/ui/icons';
import { State } from '@/components/ui/state';
import type { Plan } from '@/lib/plan/schema';
import { loginHosts } from '@/lib/plan/sources/login-hosts';
import { type SourceKind, sourceKindOf, withMirrorTable } from '@/lib/plan/sources/source-kind';
import { type Sources, sourcePresets, upstreamSources } from '@/lib/plan/sources/sources';

type Online = Extract<Plan['artifacts'], { kind: 'online' }>;

/** Selects where Slipway downloads packages and images: upstream, mirrors in China, or custom mirrors. */
export function SourcesFields({ artifacts }: { artifacts: Online }) {
  const t = useTranslations('editor.sources');
  const { edit, readOnly, measureSourcesUrl, mirrorsOnHosts } = useFields();
  const plan = usePlan();
  const stored = sourceKindOf(artifacts);
  const sources = artifacts.sources ?? upstreamSources;
  /** Keeps "custom" selected even while the mirrors equal a preset, as they do at first. */
  const [own, setOwn] = useState(stored === 'own');
  const [left, setLeft] = useState<Sources | null>(null);
  const kind = own && artifacts.sources ? 'own' : stored;
  const asked = useMeasuredSources(measureSourcesUrl, !readOnly && !artifacts.sources && stored === 'original');
  const timeOf = useMeasuredTime(asked.state);

  const set = (next: Sources | undefined, field: string) =>
    edit(
      (now) => ({ ...now, artifacts: { kind: 'online', mirror: artifacts.mirror, ...(next && { sources: next }) } }),
      field && `artifacts.sources.${field}`,
    );
  const choose = (next: SourceKind) => {
    if (kind === 'own') setLeft(sources);
    setOwn(next === 'own');
    if (next === 'mirror') set(undefined, '');
    else if (next === 'own') set(left ?? sources, '');
    else {
      const table = { ...sources, mirrors: sourcePresets[next].mirrors };
      const used = loginHosts(plan, table);
      const logins = Object.entries(sources.logins).filter(([host]) => used.includes(host));
      set({ ...table, logins: Object.fromEntries(logins) }, '');
    }
  };
  const kinds: SourceKind[] = [...(artifacts.mirror === '' ? [] : ['mirror' as const]), 'original', 'china', 'own'];
  return (
    <>
      <OptionList<SourceKind>
        field="artifacts.sources"
        label={t('label')}
        value={kind}
        disabled={readOnly}
        onChange={choose}
        choices={kinds.map((value) => ({
          value,
          name: t(`kinds.${value}`),
          text: t(`texts.${value}`),
          aside: timeOf(value),
        }))}
      />
      <SourceOffer asked={asked} chosen={kind} open={!artifacts.sources} readOnly={readOnly} onChoose={choose} />
      {kind === 'mirror' && (
        <PlanField
          mono
          path="artifacts.mirror"
          label={t('kinds.mirror')}
          placeholder="https://mirror.corp.example"
          value={artifacts.mirror}
          onChange={(mirror) =>
            edit((now) => ({ ...now, artifacts: { kind: 'online', mirror: mirror.trim() } }), 'artifacts.mirror')
          }
        />
      )}
      {kind === 'own' && (
        <>
          {!readOnly && <MirrorsFile onTake={(file) => set(withMirrorTable(sources, file), '')} />}
          <MirrorTable mirrors={sources.mirrors} onChange={(mirrors, field) => set({ ...sources, mirrors }, field)} />
          <MirrorLogins sources={sources} onChange={(logins, field) => set({ ...sources, logins }, field)} />
        </>
      )}
      {kind !== 'mirror' && <WayOut sources={sources} onChange={set} />}
      {/* With custom mirrors, the logins appear next to the mirror table instead. */}
      {kind !== 'mirror' && kind !== 'own' && (
        <MirrorLogins
          sources={{ ...sources, mirrors: {} }}
          onChange={(logins, field) => set({ ...sources, logins }, field)}
        />
      )}
      {mirrorsOnHosts && Object.keys(sources.mirrors).length > 0 && kind !== 'mirror' && (
        <MutedText>{t('onHosts')}</MutedText>
      )}
    </>
  );
}

type WayOutProps = { sources: Sources; onChange: (sources: Sources, field: string) => void };

/** Proxy and CA settings. Rarely needed, so collapsed until one is set. */
function WayOut({ sources, onChange }: WayOutProps) {
  const t = useTranslations('editor.sources.wayOut');
  const { readOnly } = useFields();
  const [open, setOpen] = useState(sources.proxy !== null || sources.ca !== '');
  if (!open && readOnly) return null;
  if (!open)
    return (
      <Button sx={{ alignSelf: 'flex-start' }} onClick={() => setOpen(true)}>
        <Icon name="plus" size={14} />
        {t('open')}
      </Button>
    );
  return <DownloadProxyFields sources={sources} onChange={onChange} />;
}

/** Formats a source's response time, or how many test requests succeeded. Null if it wasn't measured. */
function useMeasuredTime(state: ReturnType<typeof useMeasuredSources>['state']) {
  const t = useTranslations('editor.sources.measure');
  const format = useFormatter();
  return (kind: SourceKind) => {
    const found = state.kind === 'done' && state.measured.find(({ name }) => name === kind);
    if (!found) return null;
    if (found.answered < state.questions) return t('some', { answered: found.answered, questions: state.questions });
    const seconds = format.number(found.milliseconds / 1000, { minimumFractionDigits: 1, maximumFractionDigits: 1 });
    return t('seconds', { seconds });
  };
}

type SourceOfferProps = {
  asked: ReturnType<typeof useMeasuredSources>;
  chosen: SourceKind;
  /** No source is selected yet, so the recommendation is the primary action. */
  open: boolean;
  readOnly: boolean;
  onChoose: (kind: SourceKind) => void;
};

/** Recommends the source that responds best from Slipway's machine, with a button to select it. */
function SourceOffer({ asked: { state, measure }, chosen, open, readOnly, onChoose }: SourceOfferProps) {
  const t = useTranslations('editor.sources');
  if (readOnly) return null;
  const best = state.kind === 'done' ? state.measured[0] : undefined;
  const silent = best?.answered === 0;
  const other = best && !silent && best.name !== chosen ? best.name : null;
  return (
    <div style={{ display: 'flex', alignItems: 'center', gap: 8, minHeight: 28 }}>
      <span role="status" style={{ flex: 1, minWidth: 0 }}>
        {state.kind === 'asking' && <State of="running" label={t('measure.asking')} />}
        {state.kind === 'failed' && <State of="failed" label={t('measure.failed')} />}
        {silent && <State of="warning" label={t('measure.silent')} />}
        {best && !silent && (
          <State of={other ? 'note' : 'satisfied'} label={t('measure.best', { name: t(`kinds.${best.name}`) })} />
        )}
      </span>
      {other && (
        <Button variant={open ? 'contained' : 'outlined'} sx={small} onClick={() => onChoose(other)}>
          {t('measure.take')}
        </Button>
      )}
      <Button sx={small} disabled={state.kind === 'asking'} onClick={measure}>
        <Icon name="retry" size={14} />
        {t(state.kind === 'none' ? 'measure.act' : 'measure.again')}
      </Button>
    </div>
  );
}

const small = { height: 28, fontSize: 12, flex: 'none' };
