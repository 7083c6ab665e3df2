import { overProvisioningOf } from '@/lib/modules/storage/longhorn/room';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import type { Plan } from '@/lib/plan/schema';
import type { Runbook } from '@/lib/runbook/runbook';
import type { ReviewMessage, Section } from '../prepared';
import { describeUpgradeArtifacts } from '../upgrade-kubernetes/judge';
import type { TargetStorage } from './compile';
import type { LonghornState } from './inspect';

type Review = {
  plan: Plan;
  storage: TargetStorage;
  state: LonghornState;
  index: BundleIndex;
  runbook: Runbook;
  blockers: ReviewMessage[];
  risks: ReviewMessage[];
};

/** The sections of the review page. */
export function upgradeSections({ storage, state, blockers, risks, ...artifacts }: Review): Section[] {
  const values = {
    found: state.running,
    version: storage.release,
    volumes: state.volumes.length,
    percent: overProvisioningOf(storage),
  };
  const lines = (part: string, texts: string[]) => texts.map((text) => ({ text: `${part}.${text}`, values }));
  const resumes = state.running.includes(storage.release);
  const sections: Section[] = [
    { title: { text: 'section.versions' }, lines: lines('version', [resumes ? 'resumes' : 'now', 'notes']) },
    { title: { text: 'section.problems' }, lines: blockers },
    { title: { text: 'section.risks' }, lines: risks },
    { title: { text: 'section.downtime' }, lines: lines('downtime', ['managers', 'engines', 'oldPods']) },
    { title: { text: 'section.supplies' }, lines: describeUpgradeArtifacts(artifacts) },
    {
      title: { text: 'section.steps' },
      lines: lines('does', ['images', 'manifest', 'engines', 'test', 'plan']),
      inOrder: true,
    },
    { title: { text: 'section.rollback' }, lines: lines('rollback', ['before', 'after', 'retry']) },
  ];
  return sections.filter((section) => section.lines.length > 0);
}
