'use client';
import { useTranslations } from 'next-intl';
import { useState } from 'react';
import type { Sources } from '@/lib/plan/sources/sources';
import { PlanField } from '../fields/plan-field';

type Proxy = NonNullable<Sources['proxy']>;
type WayOutFieldsProps = {
  sources: Sources;
  /** Consecutive edits of the same `field` form one undo step. */
  onChange: (sources: Sources, field: string) => void;
};

/** Proxy and corporate CA certificates for Slipway's downloads. */
export function DownloadProxyFields({ sources, onChange }: WayOutFieldsProps) {
  const t = useTranslations('editor.sources.wayOut');
  const { proxy, ca } = sources;
  // Without a proxy URL, Slipway uses its environment. Remember the bypass list in case the user enters a new URL.
  const [bypass, setBypass] = useState(proxy?.bypass ?? '');
  const shown = proxy ?? { http: '', https: '', bypass };
  const set = (change: Partial<Proxy>, field: string) => {
    const next = { ...shown, ...change };
    setBypass(next.bypass);
    onChange({ ...sources, proxy: next.http || next.https ? next : null }, `proxy.${field}`);
  };
  return (
    <>
      <PlanField
        mono
        path="artifacts.sources.proxy.http"
        label={t('proxy')}
        aside={t('optional')}
        hint={t('proxyHint')}
        placeholder="http://proxy.corp.example:3128"
        value={shown.http}
        onChange={(http) => set({ http: http.trim() }, 'http')}
      />
      {/* Only an imported file sets a separate HTTPS proxy; the form normally has one proxy field. */}
      {shown.https !== '' && (
        <PlanField
          mono
          path="artifacts.sources.proxy.https"
          label={t('https')}
          aside={t('optional')}
          value={shown.https}
          onChange={(https) => set({ https: https.trim() }, 'https')}
        />
      )}
      {proxy && (
        <PlanField
          mono
          path="artifacts.sources.proxy.bypass"
          label={t('bypass')}
          aside={t('optional')}
          placeholder="10.0.0.5,.corp.example"
          value={shown.bypass}
          onChange={(bypass) => set({ bypass: bypass.trim() }, 'bypass')}
        />
      )}
      <PlanField
        mono
        rows={3}
        path="artifacts.sources.ca"
        label={t('ca')}
        aside={t('optional')}
        hint={t('caHint')}
        placeholder="-----BEGIN CERTIFICATE-----"
        value={ca}
        onChange={(text) => onChange({ ...sources, ca: text }, 'ca')}
      />
    </>
  );
}
