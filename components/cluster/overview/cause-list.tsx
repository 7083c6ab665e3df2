'use client';
import { useTranslations } from 'next-intl';
import { causeCommands } from '@/components/run/cause-commands';
import { causeKey } from '@/components/run/shown-causes';
import { useCauseMessages } from '@/components/run/use-cause-words';
import { ClockTime } from '@/components/ui/clock-time';
import { CommandBox } from '@/components/ui/command-box';
import { Mono } from '@/components/ui/mono';
import { Notice } from '@/components/ui/notice';
import { useSentences } from '@/components/ui/use-sentences';
import type { RainbondCause } from '@/lib/kubernetes/rainbond/state';

/** Lists why Rainbond components are down, each with the API's message, a fix and a diagnostic command. */
export function CauseList({ causes }: { causes: RainbondCause[] }) {
  const t = useTranslations('rainbond.cards');
  const words = useCauseMessages();
  const inARow = useSentences();
  return causes.map((cause) => {
    const { title, means, fix } = words(cause);
    return (
      <div key={causeKey(cause)} data-cause={cause.kind}>
        <Notice tone="warn" title={title}>
          <p style={{ margin: '0 0 4px' }}>{inARow([means, fix])}</p>
          <Mono style={{ display: 'block', marginBottom: 8, overflowWrap: 'anywhere' }}>
            {cause.since > 0 && <ClockTime at={cause.since} />} {cause.evidence}
          </Mono>
          <span style={{ fontSize: 12, color: 'var(--ink3)' }}>{t('check')}</span>
          <CommandBox commands={causeCommands(cause)} />
        </Notice>
      </div>
    );
  });
}
