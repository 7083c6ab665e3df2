'use client';
import Button from '@mui/material/Button';
import Checkbox from '@mui/material/Checkbox';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { useState } from 'react';
import { RoleChanges } from '@/components/plans/role-changes';
import { FramedList } from '@/components/ui/framed-list';
import { Mono } from '@/components/ui/mono';
import { Notice } from '@/components/ui/notice';
import { useNameList } from '@/components/ui/use-name-list';
import { inheritedSshSettings } from '@/lib/plan/edits/hops';
import { addFileHosts } from '@/lib/plan/hosts/add-hosts';
import type { FileHosts } from '@/lib/plan/import/hosts-of-text';
import { useEditor, usePlan } from '../editor-context';
import { useFitToHosts } from './use-fit-to-hosts';

const List = styled(FramedList)({
  maxHeight: 220,
  overflowY: 'auto',
  fontSize: 12,
  lineHeight: '18px',
  '& > li': { display: 'flex', alignItems: 'center', gap: 6, padding: '3px 10px' },
});

const Heading = styled('h4')({ margin: '8px 0 4px', fontSize: 12, lineHeight: '18px', fontWeight: 600 });

/** Selects hosts to add from an inventory, CSV file or SSH config, and lists what the import ignores. */
export function FileHostsPreview({ file, onDone }: { file: FileHosts; onDone: () => void }) {
  const t = useTranslations('editor.paste');
  const list = useNameList();
  const formats = useTranslations('plan.import.formats');
  const reasons = useTranslations('plan.import.reasons');
  const guesses = useTranslations('plan.import.guesses');
  const plan = usePlan();
  const { edit } = useEditor();
  const fitToHosts = useFitToHosts();
  const [left, setLeft] = useState<ReadonlySet<number>>(file.nonMembers);
  const [present, setPresent] = useState<string[]>([]);
  const chosen = file.hosts.filter((_host, index) => !left.has(index));
  const result = addFileHosts(plan, chosen, inheritedSshSettings(plan.hosts).credential);
  const fitted = fitToHosts(plan, result.plan);
  const add = () => {
    edit(() => fitted);
    if (result.present.length > 0) setPresent(result.present);
    else onDone();
  };
  return (
    <section aria-label={t('preview')} style={{ marginTop: 8 }}>
      <strong style={{ fontSize: 13 }}>
        {t('fileHosts', {
          format: file.format ? formats(file.format) : '',
          count: file.hosts.length - file.nonMembers.size,
        })}
      </strong>
      <List aria-label={t('preview')}>
        {file.hosts.map((host, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: host names in a file may repeat, and the list never changes in place
          <li key={index}>
            <Checkbox
              checked={!left.has(index)}
              onChange={(_event, on) => setLeft((before) => toggled(before, index, !on))}
              slotProps={{ input: { 'aria-label': t('choose', { host: host.name }) } }}
            />
            <span>{host.name}</span>
            <Mono style={{ marginLeft: 'auto', color: 'var(--ink2)', overflowWrap: 'anywhere' }}>
              {host.ssh.user}@{host.address}
              {host.ssh.port === 22 ? '' : `:${host.ssh.port}`}
              {host.ssh.via ? ` ${t('via', { hops: host.ssh.via.map((hop) => hop.address).join(', ') })}` : ''}
            </Mono>
          </li>
        ))}
      </List>
      <RoleChanges given={result.plan} completed={fitted} />
      {file.secrets.length > 0 && (
        <div style={{ marginTop: 8 }}>
          <Notice tone="note" title={t('credentialsNeeded', { count: file.secrets.length })}>
            {t('credentialsText')}
            {file.secrets.map((secret) => (
              <div key={secret.name}>
                {secret.name}
                {secret.kind === 'private-key-path' && (
                  <>
                    {' '}
                    <Mono>{secret.value}</Mono>
                  </>
                )}
              </div>
            ))}
          </Notice>
        </div>
      )}
      {file.guesses.length > 0 && (
        <>
          <Heading>{t('guesses')}</Heading>
          <List aria-label={t('guesses')}>
            {file.guesses.map((entry) => (
              <li key={`${entry.line} ${entry.path} ${entry.reason} ${entry.value}`} style={{ display: 'block' }}>
                {t('line', { line: entry.line })} <Mono>{entry.value || entry.path}</Mono> {guesses(entry.reason)}
              </li>
            ))}
          </List>
        </>
      )}
      {file.notCarriedOver.length > 0 && (
        <>
          <Heading>{t('leftOut')}</Heading>
          <List aria-label={t('leftOut')}>
            {file.notCarriedOver.map((entry) => (
              <li key={`${entry.line} ${entry.path} ${entry.reason} ${entry.value}`} style={{ display: 'block' }}>
                {t('line', { line: entry.line })} <Mono>{[entry.path, entry.value].filter(Boolean).join(': ')}</Mono>{' '}
                {reasons(entry.reason)}
              </li>
            ))}
          </List>
        </>
      )}
      {present.length > 0 ? (
        <div style={{ marginTop: 8 }}>
          <Notice
            tone="warn"
            title={t('duplicates', { count: present.length })}
            acts={<Button onClick={onDone}>{t('done')}</Button>}
          >
            {t('present', { hosts: list(present) })}
          </Notice>
        </div>
      ) : (
        <Button variant="contained" disabled={chosen.length === 0} onClick={add} sx={{ mt: 1 }}>
          {t('add', { count: chosen.length })}
        </Button>
      )}
    </section>
  );
}

function toggled(set: ReadonlySet<number>, index: number, on: boolean): ReadonlySet<number> {
  const next = new Set(set);
  if (on) next.add(index);
  else next.delete(index);
  return next;
}
