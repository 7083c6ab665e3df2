'use client';
import { useTranslations } from 'next-intl';
import { changeHosts } from '@/lib/plan/edits/change-hosts';
import type { PlanHost } from '@/lib/plan/schema';
import { useEditor, usePlan } from '../editor-context';
import { PlanField } from '../fields/plan-field';

/** Sets a text field, or removes it when the text is blank. */
function withText<T extends object>(fields: T, name: keyof T & string, text: string): T {
  const { [name]: _before, ...rest } = fields;
  return (text.trim() === '' ? rest : { ...fields, [name]: text.trim() }) as T;
}

/** Edits the default data folder for all hosts. */
export function DataFolderField() {
  const t = useTranslations('editor.dataFolder');
  const { dataFolder = '' } = usePlan();
  const { edit } = useEditor();
  return (
    <PlanField
      mono
      path="dataFolder"
      label={t('label')}
      hint={t('hint')}
      placeholder={t('none')}
      value={dataFolder}
      onChange={(text) => edit((now) => withText(now, 'dataFolder', text), 'dataFolder')}
    />
  );
}

/** Edits a host's data folder override and the empty disk to format for it. */
export function HostDataFields({ host, index }: { host: PlanHost; index: number }) {
  const t = useTranslations('editor.dataFolder');
  const plan = usePlan();
  const { edit, checks } = useEditor();
  const empty = checks.factsOf(host)?.wholeDisks?.filter(({ content }) => content === 'empty') ?? [];
  const field = (name: 'dataFolder' | 'dataDisk') => {
    const path = `hosts.${index}.${name}`;
    const onChange = (text: string) =>
      edit((now) => changeHosts(now, new Set([index]), (each) => withText(each, name, text)), path);
    return { path, value: host[name] ?? '', onChange };
  };
  return (
    <>
      <PlanField mono {...field('dataFolder')} label={t('ofHost')} placeholder={plan.dataFolder || t('none')} />
      <PlanField
        mono
        {...field('dataDisk')}
        label={t('disk')}
        placeholder={t('noDisk')}
        suggestions={empty.flatMap(({ paths }) => paths.slice(0, 1))}
      />
    </>
  );
}
