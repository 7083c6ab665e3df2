import type { Plan } from '@/lib/plan/schema';
import { changeBackupSettings, createBackupSettings } from '@/lib/recovery/settings';
import { sampleManifest } from './samples';

/** Stores a target and one backup in which the database of shop/data was copied live. */
export async function storeLiveDatabaseBackup(planId: string, plan: Plan): Promise<void> {
  const saved = { snapshot: '00000000', bytes: 1, files: true, method: 'live', database: 'Redis' } as const;
  const backup = { ...sampleManifest(plan), planId, at: Date.now(), parts: { volume_shop_data: saved } };
  await createBackupSettings(planId, backup.planName);
  await changeBackupSettings(planId, { target: { kind: 'folder', path: '/mnt/backups' }, catalog: [backup] });
}
