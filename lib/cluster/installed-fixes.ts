import type { InstallFix } from '@/lib/plan/releases/install-fixes';

/** Whether a successful install has applied this fix to the cluster. */
export const hasFix = ({ fixes }: { fixes: readonly string[] | null }, fix: InstallFix): boolean =>
  fixes?.includes(fix) ?? false;
