'use client';
import { useTranslations } from 'next-intl';
import { memo } from 'react';
import { useEditor, usePlan } from '@/components/plan-editor/editor-context';
import { MutedText } from '@/components/plan-editor/editor-layout';
import { fieldsOf, ModuleForm } from '@/components/plan-editor/fields/module-form';
import { PlanField } from '@/components/plan-editor/fields/plan-field';
import { useChoice } from '@/components/plan-editor/fields/use-choice';
import { FindingCard } from '@/components/plan-editor/findings/finding-card';
import { FaultToleranceOptions } from '@/components/plan-editor/findings/loss-choices';
import { HostsSection } from '@/components/plan-editor/hosts/hosts-section';
import { EntrySection } from '@/components/plan-editor/sections/entry-section';
import { KubernetesSection } from '@/components/plan-editor/sections/kubernetes-section';
import { RainbondSection } from '@/components/plan-editor/sections/rainbond-section';
import { ArtifactsSection } from '@/components/plan-editor/sources/artifacts-section';
import { choices, type Section, sections } from '@/lib/modules/choices';
import { rainbondOf } from '@/lib/modules/of-plan';
import { groupSimilarFindings } from '@/lib/plan/alike';
import type { CapabilityId } from '@/lib/plan/availability/requirement';
import { withChoice } from '@/lib/plan/edits/services';
import { newModuleSettings } from '@/lib/plan/new-choice';
import type { Plan, PlanSection } from '@/lib/plan/schema';

/** Renders a step's form, followed by the findings that no field shows. */
export const SectionForm = memo(function SectionForm({ section }: { section: PlanSection }) {
  return (
    <>
      {section === 'hosts' && <PlanName />}
      <Form section={section} />
      <Cards section={section} />
    </>
  );
});

/**
 * Shows the section's finding cards. Separate from the form, because it reads the plan and re-renders on every
 * keystroke.
 */
function Cards({ section }: { section: PlanSection }) {
  const { findings } = useEditor();
  const plan = usePlan();
  // Always show a card for a risk, even if its field also shows it, because users accept risks on the card.
  const whole = findings.filter(({ risk, section: at, path }) => at === section && (!shownAtField(plan, path) || risk));
  return groupSimilarFindings(plan, whole).map((group) => {
    const [{ id, values }] = group.findings;
    const hosts = group.findings.flatMap((finding) => finding.hosts);
    return <FindingCard key={`${id} ${hosts.join()} ${JSON.stringify(values)}`} group={group} />;
  });
}

/** Paths of the text fields in the artifacts and Rainbond sections. */
const textFields =
  /^(rainbond\.(version|domainSuffix|replicas|consoleReplicas|values)|artifacts\.(mirror|sources\.(ca|proxy|mirrors\.[^.]+|logins\.[^.]+)))(\.|$)/;

/** A module's text and number fields show their own findings; its selection fields don't. */
function isModuleField(plan: Plan, path: string): boolean {
  const [first, name] = path.split('.');
  const section = sections.find((each) => each === first);
  return (
    section !== undefined &&
    fieldsOf(section, plan[section].kind).some(
      (field) => 'name' in field && field.name === name && [undefined, 'text', 'lines', 'number'].includes(field.as),
    )
  );
}

/** Whether the field at this path shows its own findings. */
function shownAtField(plan: Plan, path: string | undefined): boolean {
  if (path === undefined) return false;
  return (
    /^hosts\.\d+/.test(path) ||
    path === 'hosts' ||
    path === 'slipway.host' ||
    path === 'name' ||
    path.startsWith('kubernetes.overrides') ||
    [
      'kubernetes.version',
      'kubernetes.podCidr',
      'kubernetes.serviceCidr',
      'kubernetes.nodeCidrMaskSize',
      'kubernetes.vxlanPort',
      'kubernetes.clusterDomain',
      'artifacts.folder',
    ].includes(path) ||
    /^entry\.(api|application)\.(address|interface|virtualRouterId|advertIntervalSeconds|port)$/.test(path) ||
    textFields.test(path) ||
    isModuleField(plan, path)
  );
}

function PlanName() {
  const t = useTranslations('editor.hosts');
  const plan = usePlan();
  const { edit } = useEditor();
  return (
    <PlanField
      path="name"
      label={t('planName')}
      value={plan.name}
      onChange={(name) => edit((now) => ({ ...now, name: name.trim() }), 'name')}
    />
  );
}

function Form({ section }: { section: PlanSection }) {
  switch (section) {
    case 'hosts':
      return <HostsSection />;
    case 'entry':
      return <EntrySection />;
    case 'kubernetes':
      return <KubernetesSection />;
    case 'artifacts':
      return <ArtifactsSection />;
    case 'storage':
    case 'etcd':
    case 'registry':
    case 'database':
      return <ServiceSection section={section} />;
    case 'rainbond':
      return <RainbondSection />;
  }
}

/** The capability that each section affects. Rainbond's etcd serves the Rainbond console. */
const decides: Record<Section, CapabilityId> = {
  storage: 'storage-io',
  etcd: 'rainbond-console',
  registry: 'registry',
  database: 'database',
};

/** Lists a section's modules with their fault tolerance, and shows the selected module's fields. */
function ServiceSection({ section }: { section: Section }) {
  const t = useTranslations('editor.services');
  const modules = useTranslations('modules');
  const plan = usePlan();
  const { edit } = useEditor();
  const chosen = plan[section];
  const { of, leave } = useChoice<Plan[Section]>(chosen, (kind) => newModuleSettings(section, kind));
  const textOf = (kind: string, key: 'name' | 'text') => modules(`${section}.${kind}.${key}`);
  const asks = section !== 'etcd' || rainbondOf(plan).etcd === true;
  return (
    <>
      <FaultToleranceOptions<string>
        path={section}
        label={t(`sections.${section}`)}
        value={chosen.kind}
        capability={decides[section]}
        onChange={(kind) => {
          leave();
          edit((now) => withChoice(now, section, of(kind as Plan[Section]['kind'])));
        }}
        choices={choices[section].map((kind: Plan[Section]['kind']) => ({
          value: kind,
          name: textOf(kind, 'name'),
          text: textOf(kind, 'text'),
          plan: asks ? withChoice(plan, section, of(kind)) : null,
        }))}
      />
      <ModuleForm section={section} />
      {section === 'etcd' && <MutedText>{asks ? t('etcd.roles') : t('etcd.notAsked')}</MutedText>}
    </>
  );
}
