'use client';
import { useCallback, useMemo, useRef, useState } from 'react';
import { offline } from '@/lib/auth/action-failure';
import type { HostCheck } from '@/lib/hosts/check-host';
import type { FactsByHost, HostFacts } from '@/lib/plan/facts';
import { sshEndpointKey, sshEndpointOfHost } from '@/lib/plan/place';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import type { EditorActions, HostKeyToAccept } from '../editor-actions';

/**
 * `connecting`: the check is pending. `console-failed`: Slipway didn't respond, so the host's state is unknown. A host
 * has no state until it is checked on this page.
 */
type HostCheckState = { state: 'connecting' } | { state: 'console-failed'; found: string } | HostCheck;

/** Identifies a host by address, port and jump hosts, because its name and index may change. */
const checkKey = (host: PlanHost) => sshEndpointKey(sshEndpointOfHost(host));

export type HostChecks = {
  stateOf: (host: PlanHost) => HostCheckState | undefined;
  factsOf: (host: PlanHost) => HostFacts | undefined;
  check: (hosts: PlanHost[]) => Promise<void>;
  /** Returns the unknown keys of these hosts and their jump hosts, without duplicates. */
  unknownKeys: (hosts: PlanHost[]) => KeyToAccept[];
  /** Pins the keys and rechecks the hosts that needed them. Returns an error code, or null. */
  accept: (keys: HostKeyToAccept[]) => Promise<string | null>;
};

/** `name` is the host's name, or '' for a jump host, which several hosts may share. */
type KeyToAccept = HostKeyToAccept & { name: string };

/**
 * Checks hosts in parallel and reports each result as it arrives. Uses a route, because server actions run serially.
 */
export function useHostChecks(
  url: string,
  known: Record<string, HostFacts>,
  actions: Pick<EditorActions, 'acceptHostKeys'>,
): HostChecks {
  const [states, setStates] = useState<Record<string, HostCheckState>>({});
  const [facts, setFacts] = useState(known);
  /** Each host's settings at its last check. */
  const looked = useRef(new Map<string, PlanHost>());

  const checkOne = useCallback(
    async (host: PlanHost) => {
      const key = checkKey(host);
      looked.current.set(key, host);
      setStates((before) => ({ ...before, [key]: { state: 'connecting' } }));
      const state = await askHost(url, host);
      setStates((before) => ({ ...before, [key]: state }));
      if (state.state === 'ready') setFacts((before) => ({ ...before, [key]: state.facts }));
    },
    [url],
  );

  const check = useCallback(
    async (hosts: PlanHost[]) => {
      await Promise.all(hosts.filter((host) => host.address !== '').map(checkOne));
    },
    [checkOne],
  );

  return useMemo(
    () => ({
      stateOf: (host) => states[checkKey(host)],
      factsOf: (host) => facts[checkKey(host)],
      check,
      unknownKeys: (hosts) => {
        const keys = hosts.flatMap((host): KeyToAccept[] => {
          const state = states[checkKey(host)];
          if (state?.state !== 'host-key-unknown') return [];
          const { way, address, port, hop, keyType, fingerprint, key } = state;
          return [{ name: hop === undefined ? host.name : '', way, address, port, keyType, fingerprint, key }];
        });
        return [...new Map(keys.map((key) => [`${sshEndpointKey(key)} ${key.fingerprint}`, key])).values()];
      },
      accept: async (keys) => {
        const answer = await actions.acceptHostKeys({ keys }).catch(offline);
        if (!answer.ok) return answer.error.code;
        const accepted = new Set(keys.map(sshEndpointKey));
        const waited = (state?: HostCheckState) =>
          state?.state === 'host-key-unknown' && accepted.has(sshEndpointKey(state));
        await check(
          Object.entries(states).flatMap(([key, state]) => (waited(state) ? (looked.current.get(key) ?? []) : [])),
        );
        return null;
      },
    }),
    [states, facts, check, actions],
  );
}

async function askHost(url: string, host: PlanHost): Promise<HostCheckState> {
  try {
    const response = await fetch(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(host),
    });
    if (!response.ok) return { state: 'console-failed', found: `HTTP ${response.status}` };
    const check: HostCheck = await response.json();
    return check;
  } catch (error) {
    return { state: 'console-failed', found: error instanceof Error ? error.message : String(error) };
  }
}

/** Returns facts keyed by host name, as the plan rules expect. */
export function factsByName(plan: Plan, checks: HostChecks): FactsByHost {
  return Object.fromEntries(
    plan.hosts.flatMap((host) => {
      const facts = checks.factsOf(host);
      return facts ? [[host.name, facts]] : [];
    }),
  );
}
