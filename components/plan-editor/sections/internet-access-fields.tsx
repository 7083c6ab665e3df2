'use client';
import { useTranslations } from 'next-intl';
import { Field } from '@/components/ui/field';
import {
  type BuildProxy,
  downloadProxyOf,
  type InternetAccess,
  internetAccessOf,
  internetAccessPath,
  withProxyUrl,
} from '@/lib/plan/rainbond/internet-access';
import { CredentialSelect } from '../credentials/credential-select';
import { useEditor, usePlan } from '../editor-context';
import { TwoColumnFields } from '../editor-layout';
import { OptionList } from '../fields/option-list';
import { PlanField } from '../fields/plan-field';
import { useChoice } from '../fields/use-choice';

type InternetAccessFieldsProps = {
  /** Consecutive edits of the same `field` form one undo step. Pass '' for a selection. */
  onChange: (access: InternetAccess, field: string) => void;
};

const kinds = ['direct', 'proxy', 'none'] as const;
const emptyProxy: BuildProxy = { kind: 'proxy', url: '', user: '', credential: '', bypass: '' };

/** Edits Rainbond's Internet access. No option is selected if the plan doesn't set the field. */
export function InternetAccessFields({ onChange }: InternetAccessFieldsProps) {
  const t = useTranslations('editor.services.rainbond.internet');
  const plan = usePlan();
  const { readOnly } = useEditor();
  const access = internetAccessOf(plan);
  const { of, leave } = useChoice<InternetAccess>(access ?? { kind: 'direct' }, (kind) =>
    kind === 'proxy' ? (downloadProxyOf(plan) ?? emptyProxy) : { kind },
  );
  return (
    <>
      <Field label={t('label')}>
        {() => (
          <OptionList<InternetAccess['kind'] | ''>
            field="rainbond.internetAccess"
            label={t('label')}
            value={access?.kind ?? ''}
            disabled={readOnly}
            onChange={(kind) => {
              leave();
              if (kind) onChange(of(kind), '');
            }}
            choices={kinds.map((value) => ({ value, name: t(`kinds.${value}`), text: t(`texts.${value}`) }))}
          />
        )}
      </Field>
      {access?.kind === 'proxy' && (
        <>
          <PlanField
            mono
            path={`${internetAccessPath}.url`}
            label={t('url')}
            placeholder="http://proxy.corp.example:3128"
            value={access.url}
            onChange={(url) => onChange(withProxyUrl(access, url), 'internetAccess.url')}
          />
          <PlanField
            mono
            path={`${internetAccessPath}.bypass`}
            label={t('bypass')}
            aside={t('optional')}
            hint={t('bypassHint')}
            placeholder=".corp.example"
            value={access.bypass}
            onChange={(bypass) => onChange({ ...access, bypass: bypass.trim() }, 'internetAccess.bypass')}
          />
          <TwoColumnFields>
            <PlanField
              mono
              path={`${internetAccessPath}.user`}
              label={t('user')}
              aside={t('optional')}
              value={access.user}
              onChange={(user) => onChange({ ...access, user: user.trim() }, 'internetAccess.user')}
            />
            <CredentialSelect
              place="proxy"
              path={`${internetAccessPath}.credential`}
              label={t('credential')}
              value={access.credential}
              onChange={(credential) => onChange({ ...access, credential }, '')}
            />
          </TwoColumnFields>
        </>
      )}
    </>
  );
}
