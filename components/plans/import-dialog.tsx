'use client';
import Dialog from '@mui/material/Dialog';
import { styled } from '@mui/material/styles';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'next-intl';
import { useDeferredValue, useMemo, useState, useTransition } from 'react';
import type { ClusterActions } from '@/components/plans/cluster-start';
import { ColumnSelectors } from '@/components/plans/column-selectors';
import { defaultCredentialChoice, ImportCredentials } from '@/components/plans/import-credentials';
import { Guesses, ImportedPlan, SkippedSettings } from '@/components/plans/import-preview';
import { KubernetesOnlyField } from '@/components/plans/kubernetes-only-field';
import type { PlansActions } from '@/components/plans/plan-row-data';
import { RoleChanges } from '@/components/plans/role-changes';
import { SheetSelector } from '@/components/plans/sheet-selector';
import { DialogForm } from '@/components/ui/dialog-form';
import { DocumentErrors } from '@/components/ui/document-errors';
import { Field } from '@/components/ui/field';
import { FileButton } from '@/components/ui/file-button';
import { InputField } from '@/components/ui/input-field';
import { Mono } from '@/components/ui/mono';
import { MonoTextArea } from '@/components/ui/mono-text-area';
import { readChosenSource } from '@/components/ui/read-chosen-file';
import { State } from '@/components/ui/state';
import { useErrorText } from '@/components/ui/use-error-text';
import { useFileDrop } from '@/components/ui/use-file-drop';
import { offline } from '@/lib/auth/action-failure';
import type { DocumentError } from '@/lib/plan/document/document-error';
import { keptChoices } from '@/lib/plan/import/columns';
import { importAny, type TableOptions } from '@/lib/plan/import/import-any';
import type { ImportFormat } from '@/lib/plan/import/imported';
import { describesRainbond, importedWithRainbond } from '@/lib/plan/import/with-rainbond';
import { labelProblem } from '@/lib/plan/network/host-name';
import type { CredentialView } from '@/lib/store/credentials';
import type { ImportChoice } from '@/lib/store/seal-imported';

type ImportDialogProps = {
  /** Only sets the dialog's title; the format is detected. Null closes the dialog. */
  wanted: ImportFormat | 'any' | null;
  credentials: CredentialView[];
  importPlan: PlansActions['importPlan'];
  /** Null if the user can't create credentials. */
  createCredential: ClusterActions['createCredential'] | null;
  onClose: () => void;
};

/** Imports a plan from any supported format. Previews the plan, unsupported settings and new credentials first. */
export function ImportDialog({ wanted, ...form }: ImportDialogProps) {
  return (
    <Dialog open={wanted !== null} onClose={form.onClose} fullWidth maxWidth="md">
      {/* Remounted each time the dialog opens, so that closing it discards pasted secrets. */}
      <ImportForm wanted={wanted ?? 'any'} {...form} />
    </Dialog>
  );
}

/** `encoding` is set if the file's encoding had to be guessed. */
type Source = TableOptions & { text: string; filename: string; encoding: string; file?: File };
type ImportFormProps = Omit<ImportDialogProps, 'wanted'> & { wanted: ImportFormat | 'any' };

function ImportForm({ wanted, importPlan, createCredential, onClose, ...stored }: ImportFormProps) {
  const t = useTranslations('plans.importDialog');
  const formats = useTranslations('plan.import.formats');
  const create = useTranslations('plans.create');
  const errorText = useErrorText();
  const router = useRouter();
  const [source, setSource] = useState<Source>({ text: '', filename: '', encoding: '' });
  const [unreadable, setUnreadable] = useState<DocumentError | null>(null);
  /** The name entered by the user, or null to use the name from the file. */
  const [ownName, setOwnName] = useState<string | null>(null);
  const [choices, setChoices] = useState<Record<number, ImportChoice>>({});
  const [kubernetesOnly, setKubernetesOnly] = useState(false);
  const [failure, setFailure] = useState<string | null>(null);
  const [credentials, setCredentials] = useState(stored.credentials);
  const [busy, start] = useTransition();
  // Deferred, because parsing a large file would slow down typing.
  const read = useDeferredValue(source);
  const result = useMemo(
    () => (read.text.trim() === '' ? null : importAny(read.text, read.filename, read.encoding, undefined, read)),
    [read],
  );
  const imported = result?.imported ?? null;
  const format = result?.format ?? null;
  const plan = useMemo(
    () => imported && (kubernetesOnly ? imported.plan : importedWithRainbond(imported.plan, format)),
    [imported, format, kubernetesOnly],
  );
  const secrets = imported?.secrets ?? [];
  const chosen = secrets.map(
    (secret, index) => choices[index] ?? defaultCredentialChoice(secret, credentials, imported?.plan),
  );
  const errors = unreadable ? [unreadable] : (result?.errors ?? []);
  const name = ownName ?? imported?.plan.name ?? '';
  const wrongName = imported !== null && labelProblem(name) !== null;

  const change = (next: Source) => {
    setSource(next);
    setUnreadable(null);
    setFailure(null);
    setChoices({});
  };
  const takeFile = async (file: File, sheet?: string) => {
    const answer = await readChosenSource(file, sheet);
    // Keep the previous text if the file is rejected.
    if ('error' in answer) setUnreadable(answer.error);
    else change({ ...answer, filename: file.name });
  };
  const submit = () =>
    start(async () => {
      const answer = await importPlan({
        text: source.text,
        filename: source.filename,
        name,
        choices: chosen,
        columns: source.columns,
        rainbond: !kubernetesOnly,
      }).catch(offline);
      if (answer.ok) router.push(`/plans/${answer.data.planId}`);
      else setFailure(errorText(answer.error));
    });
  return (
    <DialogForm
      title={wanted === 'any' ? t('title') : t('titleOf', { format: formats(wanted) })}
      act={t('act')}
      disabled={imported === null || wrongName || read !== source}
      {...{ busy, failure, onClose }}
      onSubmit={submit}
    >
      <p style={{ margin: 0, color: 'var(--ink2)' }}>{t('text')}</p>
      <ImportSource
        text={source.text}
        filename={source.filename}
        onText={(text) => change({ ...source, text, columns: keptChoices(source.columns, source.text, text) })}
        onFile={(file) => void takeFile(file)}
      />
      {source.workbook && (
        <SheetSelector
          workbook={source.workbook}
          onChange={(sheet) => source.file && void takeFile(source.file, sheet)}
        />
      )}
      {result?.columns && (
        <ColumnSelectors columns={result.columns} onChange={(columns) => change({ ...source, columns })} />
      )}
      {errors.length > 0 && <DocumentErrors format={unreadable ? null : format} errors={errors} />}
      {imported && plan && format && (
        <>
          <InputField
            label={create('name')}
            hint={wrongName && <State of="blocking" size={12} label={create('nameWrong')} />}
            value={name}
            error={wrongName}
            onChange={setOwnName}
          />
          {!describesRainbond(format) && <KubernetesOnlyField checked={kubernetesOnly} onChange={setKubernetesOnly} />}
          <ImportedPlan plan={plan} format={formats(format)} />
          <RoleChanges given={imported.plan} completed={plan} />
          <Guesses entries={imported.guesses} />
          <SkippedSettings entries={imported.notCarriedOver} />
          <ImportCredentials
            secrets={secrets}
            credentials={credentials}
            choices={chosen}
            plan={imported.plan}
            create={createCredential}
            onCreated={(credential) => setCredentials((before) => [...before, credential])}
            onChange={(index, choice) => setChoices((before) => ({ ...before, [index]: choice }))}
          />
        </>
      )}
    </DialogForm>
  );
}

const Frame = styled('div')({
  display: 'flex',
  flexDirection: 'column',
  gap: 12,
  padding: 12,
  border: '1px dashed var(--line2)',
  borderRadius: 8,
  '&[data-over="true"]': { borderColor: 'var(--acc)', background: 'var(--acc-bg)' },
  '& .file': { display: 'flex', alignItems: 'center', gap: 10, color: 'var(--ink3)', fontSize: 12 },
});

type ImportSourceProps = {
  text: string;
  /** Name of the source file, or '' if the text didn't come from a file. */
  filename: string;
  onText: (text: string) => void;
  onFile: (file: File) => void;
};

/** Input for the text to import: select, drop or paste a file. The button is the keyboard alternative to dropping. */
function ImportSource({ text, filename, onText, onFile }: ImportSourceProps) {
  const t = useTranslations('plans.importDialog');
  const dropped = useFileDrop(onFile);
  return (
    <Frame {...dropped}>
      <div className="file">
        <FileButton label={t('file')} onFile={onFile} />
        {filename ? <Mono>{filename}</Mono> : t('drop')}
      </div>
      <Field label={t('label')}>
        {(field) => (
          <MonoTextArea
            {...field}
            minRows={4}
            maxRows={6}
            value={text}
            onChange={(event) => onText(event.target.value)}
          />
        )}
      </Field>
    </Frame>
  );
}
