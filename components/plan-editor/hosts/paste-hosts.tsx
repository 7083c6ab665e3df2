'use client';
import Button from '@mui/material/Button';
import { styled } from '@mui/material/styles';
import TextField from '@mui/material/TextField';
import { useTranslations } from 'next-intl';
import { useDeferredValue, useEffect, useMemo, useState } from 'react';
import { ColumnSelectors } from '@/components/plans/column-selectors';
import { SheetSelector } from '@/components/plans/sheet-selector';
import { DocumentErrors } from '@/components/ui/document-errors';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Field } from '@/components/ui/field';
import { FileButton } from '@/components/ui/file-button';
import { Mono } from '@/components/ui/mono';
import { Notice } from '@/components/ui/notice';
import { readChosenSource } from '@/components/ui/read-chosen-file';
import { State } from '@/components/ui/state';
import { useFileDrop } from '@/components/ui/use-file-drop';
import type { DocumentError } from '@/lib/plan/document/document-error';
import { inheritedSshSettings } from '@/lib/plan/edits/hops';
import { addHosts, type DuplicateHost } from '@/lib/plan/hosts/add-hosts';
import { parseHostLines } from '@/lib/plan/hosts/parse-host-lines';
import { keptChoices } from '@/lib/plan/import/columns';
import type { FileHosts } from '@/lib/plan/import/hosts-of-text';
import type { TableOptions } from '@/lib/plan/import/import-any';
import { roles } from '@/lib/plan/schema';
import { useEditor, usePlan } from '../editor-context';
import { FileHostsPreview } from './file-hosts-preview';
import { useFitToHosts } from './use-fit-to-hosts';

const Frame = styled('div')({
  borderRadius: 8,
  '&[data-over="true"]': { outline: '2px dashed var(--acc)', outlineOffset: 4 },
});

const Preview = styled('ul')({
  listStyle: 'none',
  margin: '8px 0 0',
  padding: 0,
  border: '1px solid var(--line)',
  borderRadius: 6,
  maxHeight: 180,
  overflowY: 'auto',
  '& li': { display: 'flex', gap: 8, padding: '3px 10px', borderTop: '1px solid var(--line)', fontSize: 12 },
  '& li:first-of-type': { borderTop: 0 },
});

/** Adds hosts in bulk from lines, address ranges or host files, with a preview. */
export function PasteHosts({ onDone, onScan }: { onDone: () => void; onScan: () => void }) {
  const scan = useTranslations('editor.scan');
  const t = useTranslations('editor.paste');
  const ui = useTranslations('ui');
  const lines = useTranslations('plan.hostLines');
  const plan = usePlan();
  const { edit } = useEditor();
  const fitToHosts = useFitToHosts();
  const [text, setText] = useState('');
  const [filename, setFilename] = useState('');
  /** The file's encoding, if it had to be guessed. */
  const [encoding, setEncoding] = useState('');
  const [table, setTable] = useState<TableOptions & { file?: File }>({});
  const [left, setLeft] = useState<DuplicateHost[]>([]);
  const [unreadable, setUnreadable] = useState<DocumentError | null>(null);
  const read = useDeferredValue(text);
  const take = async (chosen: File, sheet?: string) => {
    const answer = await readChosenSource(chosen, sheet);
    // Keep the previous text if the file is rejected.
    if ('error' in answer) return setUnreadable(answer.error);
    setUnreadable(null);
    setText(answer.text);
    setFilename(chosen.name);
    setEncoding(answer.encoding);
    setTable({ workbook: answer.workbook, file: answer.file });
    setLeft([]);
  };
  const dropped = useFileDrop((chosen) => void take(chosen));
  const [file, setFile] = useState<FileHosts | null>(null);
  useEffect(() => {
    let current = true;
    // Load the importers only when there is text to parse.
    if (read.trim() === '') setFile(null);
    else
      void import('@/lib/plan/import/hosts-of-text').then(({ hostsOfText }) => {
        if (current) setFile(hostsOfText(read, filename, encoding, plan.name, table));
      });
    return () => {
      current = false;
    };
  }, [read, filename, encoding, plan.name, table]);
  const parsed = useMemo(
    () =>
      parseHostLines(
        text,
        plan.hosts.filter((h) => h.address).map((host) => host.name),
      ),
    [text, plan.hosts],
  );

  const add = () => {
    // New hosts default to the SSH login that the existing hosts share.
    const ssh = inheritedSshSettings(plan.hosts);
    const fresh =
      plan.rainbond.kind === 'none' && plan.hosts.length === 0 && parsed.hosts.length <= 3 ? [...roles] : [];
    const result = addHosts(plan, parsed.hosts, { roles: fresh, ssh });
    edit(() => fitToHosts(plan, result.plan));
    setLeft(result.duplicates);
    if (result.duplicates.length > 0) return;
    setText('');
    onDone();
  };
  return (
    <Frame {...dropped}>
      <Field label={t('label')} hint={t('hint')}>
        {(field) => (
          <TextField
            {...field}
            multiline
            minRows={3}
            maxRows={10}
            value={text}
            placeholder={'10.0.0.[11-13]\nnode-4 10.0.0.14\nroot@10.0.0.15:2222'}
            onChange={(event) => {
              setText(event.target.value);
              setFilename('');
              setEncoding('');
              setTable({ columns: keptChoices(table.columns, text, event.target.value) });
              setUnreadable(null);
              setLeft([]);
            }}
            slotProps={{
              htmlInput: { spellCheck: false, autoComplete: 'off', style: { fontFamily: 'var(--mono)', fontSize: 12 } },
            }}
          />
        )}
      </Field>
      <FileButton label={t('file')} sx={{ mt: 1 }} onFile={(chosen) => void take(chosen)} />
      <Button sx={{ mt: 1, ml: 1 }} onClick={onScan}>
        {scan('act')}
      </Button>
      {unreadable && (
        <div style={{ marginTop: 8 }}>
          {unreadable.code === 'tooLarge' ? (
            <ErrorNotice title={ui('fileTooLarge', { found: unreadable.found, needed: unreadable.needed })} />
          ) : (
            <DocumentErrors format={null} errors={[unreadable]} />
          )}
        </div>
      )}
      {table.workbook && (
        <SheetSelector workbook={table.workbook} onChange={(sheet) => table.file && void take(table.file, sheet)} />
      )}
      {file?.columns && (
        <ColumnSelectors columns={file.columns} onChange={(columns) => setTable({ ...table, columns })} />
      )}
      {file && file.errors.length === 0 && (
        <FileHostsPreview key={`${read} ${file.columns?.map(({ kind }) => kind)}`} file={file} onDone={onDone} />
      )}
      {file && file.errors.length > 0 && (
        <div style={{ marginTop: 8 }}>
          <DocumentErrors format={file.format} errors={file.errors} />
        </div>
      )}
      {!file && (parsed.hosts.length > 0 || parsed.errors.length > 0) && (
        <Preview aria-label={t('preview')}>
          {parsed.hosts.map((host) => (
            <li key={`${host.line} ${host.name} ${host.address}`}>
              <State of="satisfied" size={12} quiet label={host.name} />
              <Mono style={{ marginLeft: 'auto', color: 'var(--ink2)' }}>
                {host.user ? `${host.user}@` : ''}
                {host.address}
                {host.port ? `:${host.port}` : ''}
              </Mono>
            </li>
          ))}
          {parsed.errors.map((error) => (
            <li key={`${error.line} ${error.column} ${error.code}`}>
              <State
                of="blocking"
                size={12}
                label={`${t('line', { line: error.line })} ${lines(error.code, error.values)}`}
              />
            </li>
          ))}
        </Preview>
      )}
      {left.length > 0 && (
        <div style={{ marginTop: 8 }}>
          <Notice tone="warn" title={t('duplicates', { count: left.length })}>
            {left.map((duplicate) => (
              <div key={`${duplicate.line} ${duplicate.found}`}>{lines('existing', { ...duplicate })}</div>
            ))}
          </Notice>
        </div>
      )}
      <div style={{ display: 'flex', gap: 8, marginTop: 8 }}>
        {!file && (
          <Button variant="contained" disabled={parsed.hosts.length === 0 || left.length > 0} onClick={add}>
            {t('add', { count: parsed.hosts.length })}
          </Button>
        )}
        {plan.hosts.length > 0 && <Button onClick={onDone}>{t('cancel')}</Button>}
      </div>
    </Frame>
  );
}
