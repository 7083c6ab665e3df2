'use client';
import { HostState } from '@/components/plan-editor/hosts/host-state';
import { KeysToAccept } from '@/components/plan-editor/hosts/keys-to-accept';
import type { HostChecks } from '@/components/plan-editor/hosts/use-host-checks';
import { ErrorNotice } from '@/components/ui/error-notice';
import { useHostErrorText } from '@/components/ui/use-host-error-text';
import { useNameList } from '@/components/ui/use-name-list';
import type { PlanHost } from '@/lib/plan/schema';

/** Explains host connection failures. Unknown host keys share one prompt, and identical errors are shown once. */
export function HostProblems({ hosts, checks }: { hosts: PlanHost[]; checks: HostChecks }) {
  const hostError = useHostErrorText();
  const names = useNameList();
  const failures = hosts.flatMap((host) => {
    const check = checks.stateOf(host);
    return check?.state === 'failed' ? [{ name: host.name, ...check.error }] : [];
  });
  const same = Map.groupBy(failures, ({ code, values }) => hostError(code, { ...values, host: '' }));
  const shown = ['ready', 'failed', ...(checks.unknownKeys(hosts).length > 1 ? ['host-key-unknown'] : [])];
  const others = hosts.filter((host) => !shown.includes(checks.stateOf(host)?.state ?? ''));
  return (
    <>
      <KeysToAccept {...{ hosts, checks }} />
      {[...same].map(([key, group]) => {
        const [first] = group;
        const host = names(group.map(({ name }) => name));
        return first && <ErrorNotice key={key} title={hostError(first.code, { ...first.values, host })} />;
      })}
      {others.map((host) => (
        <HostState key={host.name} {...{ host, checks }} />
      ))}
    </>
  );
}
