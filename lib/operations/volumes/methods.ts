import type { V1PersistentVolumeClaim } from '@kubernetes/client-node';
import { z } from 'zod';
import { ActionFailure } from '@/lib/auth/action-failure';
import { askCluster } from '@/lib/cluster/open-reader';
import type { ApiClient } from '@/lib/kubernetes/api-client';
import { claimMethods, claimSettings, pauseSecondsSchema, settingAnnotations } from '@/lib/recovery/claim-settings';
import { isPauseFailure, type Manifest, type SavedPart, savedPartSchema, weaknessOf } from '@/lib/recovery/manifest';
import { backupSettings } from '@/lib/recovery/settings';
import { savedVolumeSchema } from '@/lib/runbook/transfer';
import { problemOf } from '../problem-of';
import { type ConfiguredClaim, inspectVolumes } from './inspect';
import { savedFolder } from './saved-folder';
import { nameOf, volumePart } from './steps';

const claimSchema = savedVolumeSchema.pick({ namespace: true, claim: true });
const lastSchema = savedPartSchema.pick({ method: true, database: true, fallback: true });

export const volumeMethodsSchema = z.object({
  problem: z.string().nullable().describe('Why the cluster could not be read'),
  volumes: z.array(
    claimSchema.extend({
      component: z.string().describe('The name in Rainbond, or of the workload; may be empty'),
      method: z.enum(claimMethods),
      pauseSeconds: z.number(),
      snapshots: z.boolean().describe('Whether its storage has snapshots'),
      last: lastSchema.nullable().describe('From the newest backup that has the volume'),
      warning: z
        .boolean()
        .describe('A database was copied live or from separate snapshots, or a snapshot, pause or dump failed'),
    }),
  ),
});
export type VolumeMethods = z.output<typeof volumeMethodsSchema>;
export type VolumeMethod = VolumeMethods['volumes'][number];

export const methodChangeSchema = claimSchema.extend({
  method: z.enum(claimMethods),
  pauseSeconds: pauseSecondsSchema.optional().describe('Unchanged if absent'),
  command: z.string().trim().max(4000).optional().describe('For `dump`. Unchanged if absent, and never returned'),
});
export type MethodChange = z.output<typeof methodChangeSchema>;

const ownBackups = async (planId: string) =>
  (await backupSettings(planId))?.catalog.filter((backup) => backup.planId === planId) ?? [];

/** Each claim's backup method, and how it was last saved. Nothing in it is secret. */
export async function volumeMethods(planId: string): Promise<VolumeMethods> {
  const [look, backups] = await Promise.all([inspectVolumes(planId), ownBackups(planId)]);
  if ('problem' in look) return { ...look, volumes: [] };
  return { problem: null, volumes: look.configured.map((each) => withLastBackup(each, backups)) };
}

/** Whether the cluster must be read to show warnings. */
export const mayHaveWarnings = async (planId: string): Promise<boolean> =>
  (await ownBackups(planId)).some(({ parts }) => Object.values(parts).some(weaknessOf));

const isLiveDatabase = ({ method, database }: SavedPart) => method === 'live' && database !== undefined;

/** @param backups newest first */
export function withLastBackup(claim: ConfiguredClaim, backups: Pick<Manifest, 'parts'>[]): VolumeMethod {
  const saved = backups.map((backup) => savedFolder(backup, volumePart(claim))).find(Boolean);
  if (!saved) return { ...claim, last: null, warning: false };
  const { fallback } = saved;
  // After a change of method, the next backup shows whether it works.
  const warning = {
    auto: weaknessOf(saved) !== undefined,
    live: isLiveDatabase(saved),
    pause: isPauseFailure(fallback),
    dump: fallback === 'dump-failed',
    exclude: false,
  }[claim.method];
  return { ...claim, component: saved.component ?? claim.component, last: lastSchema.parse(saved), warning };
}

/** @throws ActionFailure */
export async function setVolumeMethod(planId: string, change: MethodChange): Promise<void> {
  const unreachable = (problem: string) => new ActionFailure('volume-method-unreachable', { problem });
  const changed = await askCluster(planId, (api) => annotateClaim(api, change)).catch((error) => {
    throw unreachable(problemOf(error));
  });
  if (!changed) throw unreachable('kubeconfig');
}

export async function annotateClaim(api: Pick<ApiClient, 'find' | 'patch'>, change: MethodChange): Promise<object> {
  const { namespace, claim, method, pauseSeconds } = change;
  const path = `/api/v1/namespaces/${namespace}/persistentvolumeclaims/${claim}`;
  const found = await api.find<V1PersistentVolumeClaim>(path);
  if (!found) throw new ActionFailure('volume-method-no-claim', { volume: nameOf(change) });
  const command = method === 'dump' ? change.command || claimSettings(found).command : null;
  if (command === '') throw new ActionFailure('volume-method-no-command', { volume: nameOf(change) });
  const annotations = {
    [settingAnnotations.method]: method === 'auto' ? null : method,
    [settingAnnotations.command]: command,
    ...(pauseSeconds && { [settingAnnotations.pauseSeconds]: String(pauseSeconds) }),
  };
  return api.patch(path, { metadata: { annotations } });
}
