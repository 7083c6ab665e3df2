'use client';
import { useRouter } from 'next/navigation';
import { useEffect, useRef, useState, useTransition } from 'react';
import { type HostChecks, useHostChecks } from '@/components/plan-editor/hosts/use-host-checks';
import { useRefresh } from '@/components/ui/use-refresh';
import { type ActionError, offline } from '@/lib/auth/action-failure';
import { isReachedBySsh } from '@/lib/plan/hosts/ssh-hosts';
import type { PlanHost } from '@/lib/plan/schema';
import type { InstallData, PreflightSummary } from './page-data';

/**
 * - `incomplete`: a host lacks its address or credential.
 * - `keys`: the only obstacle is unknown host keys.
 * - `failed`: a connection failed for another reason.
 */
export type Stage = 'incomplete' | 'connecting' | 'keys' | 'failed' | PreflightSummary['state'];

export type AutoCheck = {
  stage: Stage;
  hosts: PlanHost[];
  checks: HostChecks;
  /** Why preflight didn't start. */
  refusal: ActionError | null;
  /** Restarts the checks. Null if they can't be restarted now. */
  again: (() => void) | null;
};

const refreshMs = 2000;

/** Connects to the hosts and then runs preflight whenever it is due. Stops only for unknown host keys and hosts that fail. */
export function useAutoCheck(data: InstallData): AutoCheck {
  const { planId, plan, revision, preflight, lastFix, busyRun, rights, actions } = data;
  const router = useRouter();
  const checks = useHostChecks(`/plans/${planId}/check-host`, {}, actions);
  const [connecting, setConnecting] = useState(false);
  const [refusal, setRefusal] = useState<ActionError | null>(null);
  const [starting, startTransition] = useTransition();
  const hosts = plan.hosts.filter((host) => isReachedBySsh(plan, host));
  const states = hosts.map((host) => checks.stateOf(host)?.state);
  const complete = hosts.length > 0 && hosts.every(({ address, ssh }) => address !== '' && ssh.credential !== '');

  const stageOf = (): Stage => {
    if (!complete) return 'incomplete';
    if (starting) return 'running';
    if (!connecting) return preflight.state;
    const open = states.filter((state) => state !== 'ready');
    if (open.length === 0 || open.includes('connecting')) return 'connecting';
    return open.every((state) => state === 'host-key-unknown') ? 'keys' : 'failed';
  };
  const stage = stageOf();
  const possible = rights.check && busyRun === null && !['incomplete', 'connecting', 'running'].includes(stage);
  const begin = () => {
    setRefusal(null);
    setConnecting(true);
    void checks.check(hosts);
  };

  // Start preflight at most once per revision and fix run, to avoid a loop if it is rejected or remains due.
  const cause = `${revision} ${lastFix?.number}`;
  const handled = useRef('');
  useEffect(() => {
    if (stage !== 'due' || !possible || handled.current === cause) return;
    handled.current = cause;
    begin();
  });

  const connected = connecting && states.every((state) => state === 'ready');
  useEffect(() => {
    if (!connected) return;
    setConnecting(false);
    startTransition(async () => {
      const answer = await actions.startPreflight({ planId }).catch(offline);
      // If another tab has already started preflight, use that one.
      if (!answer.ok && answer.error.code !== 'preflight-running') return setRefusal(answer.error);
      startTransition(router.refresh);
    });
  }, [connected, actions, planId, router]);

  useRefresh(preflight.state === 'running' || busyRun !== null ? refreshMs : null);
  return { stage, hosts, checks, refusal, again: possible ? begin : null };
}
