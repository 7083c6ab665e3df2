import type { PlanHost } from '@/lib/plan/schema';

/** Summarizes a template host's roles, as a message key under `plans`. */
export function hostLabel({ roles }: PlanHost): 'allRoles' | 'controlPlane' | 'etcd' | 'workerGateway' {
  if (roles.includes('control-plane')) return roles.includes('worker') ? 'allRoles' : 'controlPlane';
  return roles.includes('etcd') ? 'etcd' : 'workerGateway';
}
