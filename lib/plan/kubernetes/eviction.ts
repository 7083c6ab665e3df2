import { traitsOf } from '@/lib/modules/of-plan';
import type { Plan } from '../schema';
import { overriddenKubelet } from './kubeadm-overrides';

/** The kubelet's `evictionHard` for the plan's storage. Null if the kubelet's defaults or the user's override apply. */
export function storageEviction({ storage, kubernetes }: Plan): Record<string, string> | null {
  const percent = traitsOf('storage', storage.kind).evictionFreePercent;
  if (!percent || 'evictionHard' in overriddenKubelet(kubernetes.overrides.kubeadm)) return null;
  return {
    'nodefs.available': `${percent}%`,
    'imagefs.available': `${percent}%`,
    // The kubelet disables every signal that is omitted, so these repeat its defaults.
    'memory.available': '100Mi',
    'nodefs.inodesFree': '5%',
    'imagefs.inodesFree': '5%',
  };
}
