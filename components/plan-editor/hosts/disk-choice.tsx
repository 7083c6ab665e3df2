'use client';
import Button from '@mui/material/Button';
import { useFormatter, useTranslations } from 'next-intl';
import { CheckField } from '@/components/ui/check-field';
import type { DisksField } from '@/lib/modules/module';
import { changeHosts } from '@/lib/plan/edits/change-hosts';
import { hostsWithRole, type PlanHost } from '@/lib/plan/schema';
import { useEditor, usePlan } from '../editor-context';
import { CheckGroup, MutedText } from '../editor-layout';
import { FieldFindings } from '../fields/plan-field';
import { findingsAt } from '../section-status';

/** Lists the detected disks of each host with the role. None is preselected, and only empty disks can be selected. */
export function DiskChoice({ of }: { of: DisksField }) {
  const t = useTranslations('editor.disks');
  const plan = usePlan();
  const { checks, readOnly } = useEditor();
  const hosts = hostsWithRole(plan, of.role);
  if (hosts.length === 0) return null;
  const busy = hosts.some((host) => checks.stateOf(host)?.state === 'connecting');
  return (
    <>
      {hosts.map((host) => {
        const index = plan.hosts.indexOf(host);
        return <DisksOfHost key={index} host={host} index={index} of={of} />;
      })}
      <div>
        <Button disabled={readOnly || busy} onClick={() => checks.check(hosts)}>
          {t(busy ? 'reading' : 'read')}
        </Button>
      </div>
    </>
  );
}

function DisksOfHost({ host, index, of }: { host: PlanHost; index: number; of: DisksField }) {
  const t = useTranslations('editor.disks');
  const format = useFormatter();
  const { checks, edit, findings, readOnly } = useEditor();
  const field = `hosts.${index}.disks`;
  const seen = checks.factsOf(host)?.wholeDisks;
  const chosen = host.disks ?? [];
  const unseen = chosen.filter((path) => !seen?.some(({ paths }) => paths.includes(path)));
  const choose = (paths: string[], has: boolean) =>
    edit((plan) =>
      changeHosts(plan, new Set([index]), ({ disks = [], ...rest }) => {
        const now = [...disks.filter((path) => !paths.includes(path)), ...(has ? paths.slice(0, 1) : [])];
        return now.length > 0 ? { ...rest, disks: now } : rest;
      }),
    );
  return (
    <CheckGroup path={field} legend={t('of', { host: host.name || `#${index + 1}` })}>
      {seen?.map((disk) => {
        const checked = disk.paths.some((path) => chosen.includes(path));
        const problem = of.problem(disk);
        const size = format.number(disk.sizeBytes / 2 ** 30, { maximumFractionDigits: 1 });
        return (
          <CheckField
            key={disk.name}
            label={[disk.name, `${size} GiB`, disk.model].filter(Boolean).join(' · ')}
            hint={
              <span style={{ overflowWrap: 'anywhere' }}>
                {t(`state.${problem ?? disk.content}`, { needed: of.leastGib })} · {disk.paths[0]}
              </span>
            }
            checked={checked}
            disabled={readOnly || (problem !== null && !checked)}
            onChange={(has) => choose(disk.paths, has)}
          />
        );
      })}
      {unseen.map((path) => (
        <CheckField
          key={path}
          label={<span style={{ overflowWrap: 'anywhere' }}>{path}</span>}
          hint={t('state.unseen')}
          checked
          disabled={readOnly}
          onChange={() => choose([path], false)}
        />
      ))}
      {!seen?.length && <MutedText>{t(seen ? 'none' : 'unread')}</MutedText>}
      <FieldFindings findings={findingsAt(findings, field)} />
    </CheckGroup>
  );
}
