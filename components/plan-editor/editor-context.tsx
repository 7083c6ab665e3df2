'use client';
import { createContext, type ReactNode, useContext } from 'react';
import type { ImmutabilityReason } from '@/lib/plan/changes/policy';
import type { Finding } from '@/lib/plan/finding';
import type { BundleReadResult } from '@/lib/plan/images/bundle-reading';
import type { Plan } from '@/lib/plan/schema';
import type { EditPlan } from './document/use-plan-document';
import type { CredentialView, EditorActions } from './editor-actions';
import type { HostChecks } from './hosts/use-host-checks';

/** Context for plan fields, in the editor or on another page. */
export type FieldsContextValue = {
  edit: EditPlan;
  findings: Finding[];
  /** The installed plan, and its immutable fields by path. */
  installed?: Plan | null;
  locked?: Record<string, ImmutabilityReason>;
  readOnly: boolean;
  actions: Pick<EditorActions, 'createCredential'>;
  credentials: CredentialView[];
  addCredential: (credential: CredentialView) => void;
  /** Endpoint that measures download sources from Slipway's machine. */
  measureSourcesUrl: string;
  /** Whether the mirrors and their logins are also configured on the hosts. */
  mirrorsOnHosts: boolean;
};

/** Context for the editor's sections: plan edits, findings and server actions. */
export type EditorContextValue = FieldsContextValue & {
  planId: string;
  actions: EditorActions;
  /** The current user's name. */
  person: string;
  /** The client IP address of the request, or '' if unknown. */
  browserAddress: string;
  checks: HostChecks;
  /** Endpoint that scans an address range for SSH servers. */
  scanHostsUrl: string;
  bundle: { reading: BundleReadResult | null; busy: boolean; error: string | null; readAgain: () => void };
  selectHost: (index: number | null) => void;
};

const EditorContext = createContext<EditorContextValue | null>(null);
const FieldsContext = createContext<FieldsContextValue | null>(null);
const PlanContext = createContext<Plan | null>(null);

type EditorProviderProps = { plan: Plan; value: EditorContextValue; children: ReactNode };

/** The plan has its own context, so that typing in a host's field re-renders only that host's row. */
export function EditorProvider({ plan, value, children }: EditorProviderProps) {
  return (
    <EditorContext.Provider value={value}>
      <FieldsProvider plan={plan} value={value}>
        {children}
      </FieldsProvider>
    </EditorContext.Provider>
  );
}

/** Provides context for plan fields rendered outside the editor. */
export function FieldsProvider({
  plan,
  value,
  children,
}: {
  plan: Plan;
  value: FieldsContextValue;
  children: ReactNode;
}) {
  return (
    <FieldsContext.Provider value={value}>
      <PlanContext.Provider value={plan}>{children}</PlanContext.Provider>
    </FieldsContext.Provider>
  );
}

export function useEditor(): EditorContextValue {
  const value = useContext(EditorContext);
  if (!value) throw new Error('useEditor was called outside of the plan editor');
  return value;
}

export function useFields(): FieldsContextValue {
  const value = useContext(FieldsContext);
  if (!value) throw new Error('useFields was called outside of a form of a plan');
  return value;
}

/** Returns the current plan. Callers re-render on every keystroke. */
export function usePlan(): Plan {
  const plan = useContext(PlanContext);
  if (!plan) throw new Error('usePlan was called outside of the plan editor');
  return plan;
}

/** Index of the selected host. A separate context, so that selecting re-renders only the affected rows. */
const SelectedHost = createContext<number | null>(null);
export const SelectedHostProvider = SelectedHost.Provider;
export const useSelectedHost = () => useContext(SelectedHost);
