'use client';
import { useTranslations } from 'next-intl';
import type { Rainbond } from '@/lib/plan/schema';
import { CredentialSelect } from '../credentials/credential-select';
import { TwoColumnFields } from '../editor-layout';
import { PlanField } from '../fields/plan-field';

type Six = Extract<Rainbond, { kind: '6.x' }>;
type ConsoleTlsFieldsProps = {
  rainbond: Six;
  /** Consecutive edits of the same `field` form one undo step. Pass '' for a selection. */
  onChange: (next: Six, field: string) => void;
};

/** Edits the domain and TLS certificate of the Rainbond console. */
export function ConsoleTlsFields({ rainbond, onChange }: ConsoleTlsFieldsProps) {
  const t = useTranslations('editor.services.rainbond');
  const { domain = '', credential = '' } = rainbond.consoleTls ?? {};
  return (
    <TwoColumnFields>
      <PlanField
        mono
        path="rainbond.consoleTls.domain"
        label={t('consoleDomain')}
        aside={t('chart.optional')}
        hint={t('consoleDomainHint')}
        placeholder="rainbond.corp.example"
        value={domain}
        onChange={(typed) =>
          onChange({ ...rainbond, consoleTls: { domain: typed.trim(), credential } }, 'consoleTls.domain')
        }
      />
      {domain !== '' && (
        <CredentialSelect
          place="console"
          path="rainbond.consoleTls.credential"
          label={t('consoleCertificate')}
          value={credential}
          onChange={(chosen) => onChange({ ...rainbond, consoleTls: { domain, credential: chosen } }, '')}
        />
      )}
    </TwoColumnFields>
  );
}
