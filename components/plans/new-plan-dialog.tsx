'use client';
import { zodResolver } from '@hookform/resolvers/zod';
import Dialog from '@mui/material/Dialog';
import TextField from '@mui/material/TextField';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'next-intl';
import { useMemo, useState } from 'react';
import { Controller, useForm, useWatch } from 'react-hook-form';
import { z } from 'zod';
import { OptionList } from '@/components/plan-editor/fields/option-list';
import { DialogForm } from '@/components/ui/dialog-form';
import { Field } from '@/components/ui/field';
import { State } from '@/components/ui/state';
import { useErrorText } from '@/components/ui/use-error-text';
import { offline } from '@/lib/auth/action-failure';
import type { Finding } from '@/lib/plan/finding';
import { labelProblem } from '@/lib/plan/network/host-name';
import { type HostLayout, hostLayouts } from '@/lib/plan/new-plan';
import { answerProblems, planAnswersSchema, withAnswers } from '@/lib/plan/plan-answers';
import { requestedPlan } from '@/lib/plan/plan-request';
import type { CredentialView } from '@/lib/store/credentials';
import { TemplateInputFields } from './answer-fields';
import type { ClusterActions } from './cluster-start';
import { KubernetesOnlyField } from './kubernetes-only-field';
import type { PlansActions } from './plan-row-data';

const formSchema = z.object({
  name: z.string().refine((name) => labelProblem(name) === null),
  template: z.enum(hostLayouts),
});
type Form = z.infer<typeof formSchema>;

/** `pasting`: the user will paste hosts next, so the dialog offers no templates. */
export type NewPlanStart = { template: HostLayout; pasting?: boolean; kubernetesOnly?: boolean };

type NewPlanDialogProps = {
  open: boolean;
  start: NewPlanStart;
  create: PlansActions['create'];
  credentials: CredentialView[];
  /** Null if the user can't create credentials. */
  createCredential: ClusterActions['createCredential'] | null;
  onClose: () => void;
};

export function NewPlanDialog({ open, ...form }: NewPlanDialogProps) {
  return (
    <Dialog open={open} onClose={form.onClose} fullWidth maxWidth="sm">
      {/* Remounted each time the dialog opens, to start with the selected template. */}
      <NewPlanForm {...form} />
    </Dialog>
  );
}

const unanswered = planAnswersSchema.parse({});
const nothing: ReadonlyMap<string, Finding> = new Map();

type NewPlanFormProps = Omit<NewPlanDialogProps, 'open'>;

function NewPlanForm({ start, create, credentials, createCredential, onClose }: NewPlanFormProps) {
  const t = useTranslations('plans');
  const errorText = useErrorText();
  const router = useRouter();
  const [failure, setFailure] = useState<string | null>(null);
  const { control, register, handleSubmit, formState } = useForm<Form>({
    resolver: zodResolver(formSchema),
    defaultValues: { name: '', template: start.template },
  });
  const [answers, setAnswers] = useState(unanswered);
  const [problems, setProblems] = useState(nothing);
  const [kubernetesOnly, setKubernetesOnly] = useState(start.kubernetesOnly ?? false);
  const template = useWatch({ control, name: 'template' });
  const choice = useMemo(
    () => ({ template, rainbond: !kubernetesOnly, exampleRacks: false }),
    [template, kubernetesOnly],
  );
  const plan = useMemo(() => requestedPlan({ name: '', ...choice }), [choice]);
  const asks = !kubernetesOnly && plan.hosts.length > 0;
  const submit = handleSubmit(async ({ name }) => {
    const found = asks ? answerProblems(withAnswers(plan, answers)) : nothing;
    setProblems(found);
    if (found.size > 0) return;
    const answer = await create({ name, ...choice, ...(asks && { answers }) }).catch(offline);
    if (answer.ok) router.push(`/plans/${answer.data.planId}${asks ? '/install' : ''}`);
    else setFailure(errorText(answer.error));
  });
  const wrong = formState.errors.name !== undefined;
  return (
    <DialogForm
      title={t('create.title')}
      act={t('create.act')}
      busy={formState.isSubmitting}
      {...{ failure, onClose }}
      onSubmit={() => void submit()}
    >
      <Field
        label={t('create.name')}
        hint={wrong ? <State of="blocking" size={12} label={t('create.nameWrong')} /> : t('create.nameHint')}
      >
        {(field) => (
          <TextField
            {...field}
            {...register('name')}
            autoFocus
            error={wrong}
            placeholder="prod-shanghai"
            slotProps={{ htmlInput: { spellCheck: false, autoComplete: 'off', autoCapitalize: 'off' } }}
          />
        )}
      </Field>
      <KubernetesOnlyField checked={kubernetesOnly} onChange={setKubernetesOnly} />
      {start.pasting ? (
        <p style={{ margin: 0, color: 'var(--ink2)' }}>{t('create.pasteNext')}</p>
      ) : (
        <Controller
          control={control}
          name="template"
          render={({ field }) => (
            <OptionList<HostLayout>
              label={t('create.template')}
              value={field.value}
              onChange={field.onChange}
              choices={hostLayouts.map((each) => ({
                value: each,
                name: t(`templates.${each}.${kubernetesOnly ? 'kubernetes' : 'name'}`),
                text: t(`templates.${each}.text`),
              }))}
            />
          )}
        />
      )}
      {asks && (
        <TemplateInputFields
          plan={plan}
          value={answers}
          problems={problems}
          credentials={credentials}
          createCredential={createCredential}
          onChange={(next) => {
            setAnswers(next);
            setProblems(nothing);
          }}
        />
      )}
    </DialogForm>
  );
}
