'use client';
import Button from '@mui/material/Button';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import type { ReactNode } from 'react';
import { CardHead, SettingsCard } from '@/components/settings/settings-table';
import Link from '@/components/ui/link';
import { addressOf } from '@/lib/operations/operation';
import { type OperationName, operations } from '@/lib/operations/registry';

const Row = styled('div')({
  display: 'flex',
  alignItems: 'center',
  gap: 16,
  padding: '9px 12px',
  minHeight: 52,
  borderTop: '1px solid var(--line)',
  '& > div': { flex: 1, minWidth: 0, overflowWrap: 'anywhere' },
  '& h3': { font: '500 13px/20px var(--sans)', margin: 0 },
  '& > .MuiButton-root': { flex: 'none' },
});

/** A card row with a title, a description and a button on the right. */
export function ActionRow({ title, text, children }: { title: ReactNode; text?: ReactNode; children?: ReactNode }) {
  return (
    <Row>
      <div>
        <h3>{title}</h3>
        {text && <p>{text}</p>}
      </div>
      {children}
    </Row>
  );
}

type Offer = { planId: string; name: OperationName };

/** Links to the operation's review page. Red only if the operation destroys data. */
export function OperationButton({ planId, name }: Offer) {
  const words = useTranslations('operations');
  const operation = operations[name];
  return (
    <Button
      color={operation.danger === 'destroys' ? 'error' : 'primary'}
      component={Link}
      href={addressOf(operation, planId)}
    >
      {words(`${operation.name}.ask`)}
    </Button>
  );
}

export function OperationRow({ planId, name }: Offer) {
  const words = useTranslations('operations');
  const about = useTranslations('cluster.about');
  const key = operations[name].name;
  return (
    <ActionRow title={words(`${name}.title`)} text={about.has(key) && about(key)}>
      <OperationButton {...{ planId, name }} />
    </ActionRow>
  );
}

export const isDestructiveOperation = (name: OperationName): boolean => operations[name].danger === 'destroys';

/** Lists the offered operations that delete or overwrite data, in a separate card at the end of a tab. */
export function DangerZone({ planId, offered }: { planId: string; offered: OperationName[] }) {
  const t = useTranslations('cluster.danger');
  const names = offered.filter(isDestructiveOperation);
  if (names.length === 0) return null;
  return (
    <SettingsCard aria-label={t('title')} style={{ borderColor: 'var(--bad-line)', marginTop: 12 }}>
      <CardHead title={t('title')} text={t('text')} />
      {names.map((name) => (
        <OperationRow key={name} {...{ planId, name }} />
      ))}
    </SettingsCard>
  );
}
