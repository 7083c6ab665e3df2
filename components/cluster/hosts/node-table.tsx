'use client';
import { useFormatter, useTranslations } from 'next-intl';
import type { ReactNode } from 'react';
import { Mono } from '@/components/ui/mono';
import { RoleChip } from '@/components/ui/role-chip';
import { State, type StateName } from '@/components/ui/state';
import { Tag } from '@/components/ui/tag';
import { useFactsText } from '@/components/ui/use-facts-text';
import { useNameList } from '@/components/ui/use-name-list';
import type { FactsByHost, HostFacts } from '@/lib/plan/facts';
import { isDedicatedEtcdHost } from '@/lib/plan/kubernetes/etcd-layout';
import { CardHead, PlainTable } from '../cluster-frame';
import type { NodeRow } from './node-rows';
import { UsageBar } from './usage-bar';

const gib = 2 ** 30;
const tones: Record<string, string> = { lost: 'warn', notReady: 'bad', absent: 'bad' };

type NodeTableProps = {
  rows: NodeRow[];
  /** False until the nodes have loaded, so that none is reported as missing too early. */
  known: boolean;
  old: boolean;
  facts: FactsByHost;
  /** Names of the hosts that are unreachable over SSH. */
  unreached: string[];
  /** The buttons at the end of a host's row. */
  actionsOf: (name: string) => ReactNode;
  /** Buttons in the card header. */
  children: ReactNode;
};

export function NodeTable({ rows, known, old, facts, unreached, actionsOf, children }: NodeTableProps) {
  const t = useTranslations('cluster.nodes');
  const ready = rows.filter(({ node }) => node?.ready === 'ready').length;
  const of = rows.filter((row) => row.node !== null || !isDedicatedEtcdHost(row)).length;
  return (
    <section className="card" aria-label={t('title')}>
      <CardHead>
        <h2>{t('title')}</h2>
        {known && <span className="fact">{t('ready', { ready, of })}</span>}
        <span className="grow" />
        {old && <span className="fact">{t('old')}</span>}
        {children}
      </CardHead>
      <PlainTable className={old ? 'old' : undefined} data-roomy>
        <thead>
          <tr>
            <th scope="col">{t('node')}</th>
            <th scope="col">{t('roles')}</th>
            <th scope="col">{t('system')}</th>
            <th scope="col">{t('cpu')}</th>
            <th scope="col">{t('memory')}</th>
            <th scope="col">{t('disk')}</th>
            <th scope="col">
              <span className="visually-hidden">{t('actions')}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <Row key={row.name} {...{ row, known }} facts={facts[row.name]} noSsh={unreached.includes(row.name)}>
              {actionsOf(row.name)}
            </Row>
          ))}
        </tbody>
      </PlainTable>
    </section>
  );
}

function stateOf({ node, roles }: NodeRow, known: boolean): { glyph: StateName; key: string } {
  if (!node && isDedicatedEtcdHost({ roles })) return { glyph: 'note', key: 'etcdOnly' };
  if (!known) return { glyph: 'waiting', key: 'asking' };
  if (!node) return { glyph: 'failed', key: 'absent' };
  if (node.ready === 'ready') return { glyph: 'passed', key: 'isReady' };
  return node.ready === 'not-ready' ? { glyph: 'failed', key: 'notReady' } : { glyph: 'not-run', key: 'lost' };
}

type RowProps = { row: NodeRow; known: boolean; facts: HostFacts | undefined; noSsh: boolean; children: ReactNode };

function Row({ row, known, facts, noSsh, children }: RowProps) {
  const factsText = useFactsText();
  const t = useTranslations('cluster.nodes');
  const ui = useTranslations('ui.role');
  const list = useNameList();
  const number = useFormatter();
  const { name, address, roles, only, node } = row;
  const { glyph, key } = stateOf(row, known);
  const decimals = (value: number) => number.number(value, { maximumFractionDigits: 1 });
  const plain = roles.filter((role) => !(only as string[]).includes(role));
  return (
    <tr data-node={name}>
      <th scope="row" style={{ whiteSpace: 'nowrap' }}>
        <State of={glyph} label={<b style={{ fontWeight: 600, fontSize: 13, color: 'var(--ink)' }}>{name}</b>} />
        <div style={{ paddingLeft: 20, lineHeight: '16px' }}>
          <Mono style={{ color: 'var(--ink3)', fontSize: 'var(--smallest)' }}>{address}</Mono>
        </div>
      </th>
      <td>
        <span style={{ display: 'inline-flex', flexWrap: 'wrap', alignItems: 'center', gap: '2px 8px' }}>
          {plain.length > 0 && <span>{list(plain.map((role) => ui(role)))}</span>}
          {only.map((role) => (
            <RoleChip key={role} role={role} only />
          ))}
          {known && key !== 'isReady' && <Tag data-tone={tones[key]}>{t(key)}</Tag>}
          {noSsh && <Tag data-tone="warn">{t('noSsh')}</Tag>}
          {row.maintenance && <Tag data-tone="warn">{t('maintenance')}</Tag>}
          {node &&
            !row.maintenance &&
            !node.schedulable &&
            !roles.every((role) => role === 'control-plane' || role === 'etcd') && (
              <Tag data-tone="warn">{t('cordoned')}</Tag>
            )}
          {node?.pressures.map((pressure) => (
            <Tag key={pressure} data-tone="warn">
              {pressure}
            </Tag>
          ))}
          {known && roles.length === 0 && <Tag>{t('unplanned')}</Tag>}
        </span>
      </td>
      <td>
        {node && <Mono>{node.version}</Mono>}
        {facts && <div style={{ color: 'var(--ink3)', fontSize: 'var(--smallest)' }}>{factsText(facts)}</div>}
      </td>
      <td>
        <UsageBar
          used={node?.cpu.asked ?? 0}
          of={node?.cpu.of ?? 0}
          exact={t('cpuExact', { asked: decimals(node?.cpu.asked ?? 0), of: decimals(node?.cpu.of ?? 0) })}
        />
      </td>
      <td>
        <UsageBar
          used={node?.memory.asked ?? 0}
          of={node?.memory.of ?? 0}
          exact={t('memoryExact', {
            asked: decimals((node?.memory.asked ?? 0) / gib),
            of: decimals((node?.memory.of ?? 0) / gib),
          })}
        />
      </td>
      <td>
        <UsageBar
          used={node?.disk?.used ?? 0}
          of={node?.disk?.of ?? 0}
          exact={
            node?.disk
              ? t('diskExact', { used: decimals(node.disk.used / gib), of: decimals(node.disk.of / gib) })
              : t('diskUnknown')
          }
        />
        {node?.volumeDisk && (
          <div>
            <UsageBar
              {...node.volumeDisk}
              fullFrom={0.7}
              exact={t('volumeDiskExact', {
                used: decimals(node.volumeDisk.used / gib),
                of: decimals(node.volumeDisk.of / gib),
              })}
            />{' '}
            {t('volumeDisk')}
          </div>
        )}
      </td>
      <td className="actions">{children}</td>
    </tr>
  );
}
