'use client';
import { useTranslations } from 'next-intl';
import { ClockTime } from '@/components/ui/clock-time';
import Link from '@/components/ui/link';
import { Mono } from '@/components/ui/mono';
import { State } from '@/components/ui/state';
import { type Loss, serviceState } from '@/lib/cluster/applications/component';
import { worstOutcome } from '@/lib/cluster/applications/summary';
import { addressOf } from '@/lib/operations/operation';
import { restoreVolume } from '@/lib/operations/restore-volume/operation';
import type { ClaimBackup, ComponentWithBackups } from '@/lib/operations/volumes/application-backups';
import { shortList, stateGlyphs, Verdict } from './verdict';

type Props = { planId: string; row: ComponentWithBackups; mayRestore: boolean };

export function ComponentRow(props: Props) {
  const t = useTranslations('applications');
  const { row } = props;
  const { team, application, component, blockedBy, found, ready, replicas, hosts, urls, losses, backups } = row;
  const state = serviceState(row);
  // The application's row already lists the short pauses.
  const shown = losses.filter((loss, index) => index === 0 || !application || loss.outcome !== 'keeps-running');
  return (
    <tr>
      <th scope="row">
        <b>{component}</b>
        {!application && <div>{team}</div>}
        {urls[0] && <div className="minor">{urls[0]}</div>}
      </th>
      <td>
        <State of={stateGlyphs[state]} label={t(`states.${state}`)} />
        {blockedBy && <div>{t('blocked', { name: blockedBy.name })}</div>}
        {row.stoppedDependencies.length > 0 && (
          <div>{t('stoppedDependencies', { names: shortList(row.stoppedDependencies) })}</div>
        )}
        {state !== 'off' && <div>{t('ready', { ready, replicas })}</div>}
        {found && <div>{found === 'NodeLost' ? t('hostLost') : <Mono>{found}</Mono>}</div>}
        <div className="minor">{shortList(hosts)}</div>
      </td>
      <td>
        <Verdict outcome={worstOutcome(row)} losses={shown}>
          {(loss) => <Reasons {...loss} storesData={row.storesData} />}
        </Verdict>
        {row.warnings.map((warning) => (
          <div key={warning} className="entry">
            <State of="warning" label={t(`warnings.${warning}.title`)} />
            <div>
              {t(`warnings.${warning}.text`)}{' '}
              <span className="minor">{t(`warnings.${warning}.${row.fromRainbond ? 'rainbond' : 'manifest'}`)}</span>
            </div>
          </div>
        ))}
      </td>
      <td>
        {backups.length === 0 && <span className="minor">{t('backup.noVolumes')}</span>}
        {backups.map((backup) => (
          <Backup key={backup.claim} {...props} {...backup} />
        ))}
      </td>
    </tr>
  );
}

function Reasons({ outcome, reasons, dependency, storesData }: Loss & { storesData: boolean }) {
  const t = useTranslations('applications.reasons');
  // Don't suggest more replicas if another problem prevents recovery.
  const shown = reasons.filter(
    (reason) => outcome === 'returns' || (reason !== 'one-replica' && reason !== 'one-host'),
  );
  return shown.map((reason) => {
    const withData = storesData && (reason === 'one-replica' || reason === 'one-host');
    return (
      <div key={reason}>
        {t(`${reason}.text`, { name: dependency?.name ?? '' })}{' '}
        <span className="minor">{withData ? t(`${reason}.withData`) : t(`${reason}.remedy`)}</span>
      </div>
    );
  });
}

function Backup({ planId, row, mayRestore, claim, last }: Props & ClaimBackup) {
  const t = useTranslations('applications.backup');
  const volume = `${row.namespace}/${claim}`;
  const verdict = last?.consistent ? 'consistent' : 'inconsistent';
  return (
    <div className="entry">
      <State of={last?.consistent ? 'passed' : 'warning'} label={t(last ? verdict : 'none')} />
      {last && (
        <div className="line">
          <ClockTime at={last.at} day />
          {mayRestore && (
            <Link
              href={addressOf(restoreVolume, planId, { backup: last.id, volume })}
              prefetch={false}
              aria-label={t('restoreVolume', { volume })}
            >
              {t('restore')}
            </Link>
          )}
        </div>
      )}
      <div className="minor">{claim}</div>
    </div>
  );
}
