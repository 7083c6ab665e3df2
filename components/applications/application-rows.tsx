'use client';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { State } from '@/components/ui/state';
import type { Application } from '@/lib/cluster/applications/applications-of';
import type { ComponentWithBackups } from '@/lib/operations/volumes/application-backups';
import { ComponentRow } from './component-row';
import { stateGlyphs, Verdict } from './verdict';

const Group = styled('tbody')({
  '&&& tr > *': { verticalAlign: 'top', whiteSpace: 'normal', overflowWrap: 'anywhere' },
  '& + &': { borderTop: '1px solid var(--line2)' },
  '& b': { fontWeight: 600, color: 'var(--ink)' },
  '& .minor': { color: 'var(--ink3)' },
  '& .line': { display: 'flex', flexWrap: 'wrap', alignItems: 'center', columnGap: 8 },
  '& .entry + .entry': { marginTop: 8 },
  '& a': { textDecoration: 'underline' },
  '&&& .application > *': { background: 'var(--sunken)', fontSize: 13 },
  '& .application .entry:first-of-type .line > :first-of-type': { fontWeight: 600 },
  '& .application .entry + .entry': { marginTop: 2 },
  '&&& .application ~ tr > th': { paddingLeft: 30 },
});

type Props = { planId: string; application: Application; rows: ComponentWithBackups[]; mayRestore: boolean };

/** An application's verdict, with its components below it. A workload outside any application takes a single row. */
export function ApplicationRows({ application, rows, ...common }: Props) {
  const t = useTranslations('applications');
  const { id, name, team, state, outcome, losses } = application;
  return (
    <Group>
      {rows[0]?.id !== id && (
        <tr className="application">
          <th scope="rowgroup">
            <b>{name}</b>
            <div>{team}</div>
          </th>
          <td>
            <State of={stateGlyphs[state]} label={t(`states.${state}`)} />
          </td>
          <td>
            <Verdict {...{ outcome, losses }} />
          </td>
          <td />
        </tr>
      )}
      {rows.map((row) => (
        <ComponentRow key={row.id} row={row} {...common} />
      ))}
    </Group>
  );
}
