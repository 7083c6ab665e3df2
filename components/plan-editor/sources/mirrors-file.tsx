'use client';
import Button from '@mui/material/Button';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { useMemo, useState } from 'react';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Field } from '@/components/ui/field';
import { FileButton } from '@/components/ui/file-button';
import { MonoTextArea } from '@/components/ui/mono-text-area';
import { readChosenFile } from '@/components/ui/read-chosen-file';
import { useFileDrop } from '@/components/ui/use-file-drop';
import { allowedCredentialKinds } from '@/lib/plan/credentials/credential-kinds';
import type { DocumentError } from '@/lib/plan/document/document-error';
import { documentErrorText } from '@/lib/plan/document/document-error-text';
import type { Sources } from '@/lib/plan/sources/sources';
import { sourcesFromYaml } from '@/lib/plan/sources/sources-yaml';
import { useFields } from '../editor-context';

const Frame = styled('div')({
  display: 'grid',
  gap: 8,
  padding: 10,
  border: '1px dashed var(--line2)',
  borderRadius: 8,
  fontSize: 12,
  color: 'var(--ink3)',
  '&[data-over="true"]': { borderColor: 'var(--acc)', background: 'var(--acc-bg)' },
  '& .ways': { display: 'flex', flexWrap: 'wrap', alignItems: 'center', gap: 8 },
});

const example = 'registry.k8s.io: [https://mirror.corp.example/k8s]\ndl.k8s.io: [https://mirror.corp.example/files]';

/** Imports mirrors from a selected, dropped or pasted file. Invalid text stays editable, with errors by line. */
export function MirrorsFile({ onTake }: { onTake: (sources: Sources) => void }) {
  const t = useTranslations('editor.sources.file');
  const { credentials } = useFields();
  /** Null while the text field is hidden. */
  const [text, setText] = useState<string | null>(null);
  const [tooLarge, setTooLarge] = useState<DocumentError | null>(null);
  const read = useMemo(() => (text?.trim() ? sourcesFromYaml(text) : null), [text]);

  const take = (sources: Sources) => {
    // The file refers to credentials by name, but the plan stores their IDs.
    const idOf = (name: string) =>
      credentials.find(
        (each) => allowedCredentialKinds.mirror.includes(each.kind) && [each.id, each.name].includes(name),
      )?.id ?? '';
    const logins = Object.entries(sources.logins).map(([host, login]) => [
      host,
      { ...login, credential: idOf(login.credential) },
    ]);
    onTake({ ...sources, logins: Object.fromEntries(logins) });
    setText(null);
  };
  const takeFile = async (file: File) => {
    const answer = await readChosenFile(file);
    // Keep the previous text if the file is rejected.
    if ('error' in answer) return setTooLarge(answer.error);
    setTooLarge(null);
    const { sources } = sourcesFromYaml(answer.text);
    if (sources) take(sources);
    else setText(answer.text);
  };
  const dropped = useFileDrop((file) => void takeFile(file));
  return (
    <Frame {...dropped}>
      <div className="ways">
        <FileButton label={t('choose')} accept=".yaml,.yml,.json,.txt" onFile={(file) => void takeFile(file)} />
        {text === null && <Button onClick={() => setText('')}>{t('paste')}</Button>}
        <span>{t('drop')}</span>
      </div>
      {text !== null && (
        <>
          <Field label={t('label')}>
            {(field) => (
              <MonoTextArea
                {...field}
                autoFocus
                minRows={3}
                maxRows={10}
                placeholder={example}
                value={text}
                onChange={(event) => setText(event.target.value)}
              />
            )}
          </Field>
          <div className="ways">
            <Button variant="contained" disabled={!read?.sources} onClick={() => read?.sources && take(read.sources)}>
              {t('take')}
            </Button>
            <Button onClick={() => setText(null)}>{t('cancel')}</Button>
          </div>
        </>
      )}
      <Mistakes errors={tooLarge ? [tooLarge] : (read?.errors ?? [])} />
    </Frame>
  );
}

/** Maximum number of errors to list; further ones rarely help. */
const shown = 6;

function Mistakes({ errors }: { errors: DocumentError[] }) {
  const t = useTranslations('editor.sources.file');
  const texts = useTranslations('plan');
  if (errors.length === 0) return null;
  return (
    <ErrorNotice title={t('errors', { count: errors.length })}>
      {errors.slice(0, shown).map((error) => (
        <div key={`${error.line} ${error.column} ${error.code}`}>{documentErrorText(error, texts)}</div>
      ))}
    </ErrorNotice>
  );
}
