'use client';
import { useFormatter, useTranslations } from 'next-intl';
import type { ReactNode } from 'react';
import { Mono } from '@/components/ui/mono';
import type { DiskUse } from '@/lib/cluster/readings';
import type { ClusterView } from '@/lib/cluster/view';
import { CardHead, PlainTable } from '../cluster-frame';
import { UsageBar } from './usage-bar';

const gib = 2 ** 30;
const mostRows = 30;
/** Warn early: rebuilds and a backup's clones need free space. */
const fullFrom = 0.7;

const fullness = ({ used, of, inodes }: DiskUse) => Math.max(used / of, inodes ?? 0);

type Props = { disks: DiskUse[]; room?: ClusterView['volumeRoom']; children?: ReactNode };

/** Lists host filesystems and mounted volumes, sorted by descending usage. */
export function DiskTable({ disks, room, children }: Props) {
  const t = useTranslations('cluster.disks');
  const format = useFormatter();
  const size = (bytes: number) => `${format.number(bytes / gib, { maximumFractionDigits: 1 })} GiB`;
  const sorted = disks.filter(({ of }) => of > 0).toSorted((a, b) => fullness(b) - fullness(a));
  if (sorted.length === 0) return null;
  return (
    <section className="card" aria-label={t('title')}>
      <CardHead>
        <h2>{t('title')}</h2>
        <span className="fact">
          {sorted.length > mostRows ? t('some', { shown: mostRows, of: sorted.length }) : t('order')}
        </span>
        <span className="grow" />
        {room && <span className="fact">{t('room', { left: size(room.left), of: size(room.of) })}</span>}
        {children}
      </CardHead>
      <PlainTable>
        <thead>
          <tr>
            {(['name', 'host', 'used', 'free', 'size', 'inodes'] as const).map((column) => (
              <th key={column} scope="col">
                {t(`column.${column}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {sorted.slice(0, mostRows).map(({ kind, host, name, used, of, inodes }) => (
            <tr key={`${kind} ${host} ${name}`}>
              <th scope="row" style={{ overflowWrap: 'anywhere', whiteSpace: 'normal' }}>
                {t.rich(`kind.${kind}`, { name: () => <Mono>{name}</Mono> })}
              </th>
              <td>{host}</td>
              <td>
                <UsageBar {...{ used, of, fullFrom }} exact={size(used)} />
              </td>
              <td>{size(of - used)}</td>
              <td>{size(of)}</td>
              <td>{inodes === null ? '–' : `${Math.round(inodes * 100)}%`}</td>
            </tr>
          ))}
        </tbody>
      </PlainTable>
    </section>
  );
}
