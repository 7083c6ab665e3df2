'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import type { ReactNode } from 'react';
import { CardHead, SettingsCard } from '@/components/settings/settings-table';
import { ClockTime } from '@/components/ui/clock-time';
import { Glyph } from '@/components/ui/glyph';
import { useNameList } from '@/components/ui/use-name-list';
import type { Drill } from '@/lib/operations/drill/drills';
import { ActionRow } from './operation-list';

export type ListedDrill = Pick<Drill, 'number' | 'startedAt' | 'hosts' | 'result' | 'href'>;

const glyphs = { passed: 'passed', failed: 'failed', incomplete: 'not-run' } as const;

/** Lists recent failure drills with their reports, and a button to start a new drill. */
export function DrillsCard({ drills, start }: { drills: ListedDrill[]; start: ReactNode }) {
  const t = useTranslations('operations.drill');
  const about = useTranslations('cluster.about');
  const names = useNameList();
  return (
    <SettingsCard aria-label={t('title')}>
      <CardHead title={t('title')} text={about('drill')}>
        <div style={{ marginLeft: 'auto', flex: 'none' }}>{start}</div>
      </CardHead>
      {drills.map(({ number, startedAt, hosts, result, href }) => (
        <ActionRow
          key={number}
          title={
            <span style={{ display: 'flex', alignItems: 'center', gap: 6 }}>
              <Glyph of={glyphs[result]} />
              {t(`report.verdicts.${result}`)} · <ClockTime at={startedAt} day />
            </span>
          }
          text={`#${number} · ${names(hosts)}`}
        >
          <Button href={href} target="_blank" aria-label={`${t('report.name')} #${number}`}>
            {t('report.name')}
          </Button>
        </ActionRow>
      ))}
    </SettingsCard>
  );
}
