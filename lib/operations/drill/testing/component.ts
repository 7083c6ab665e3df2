import type { Component, Loss } from '@/lib/cluster/applications/component';

/** A running component with one replica, which by default returns 59 s after the loss of its host. */
export const sampleComponentOnHost = (
  host: string,
  name: string,
  loss: Partial<Loss> = {},
  more: Partial<Component> = {},
): Component => ({
  ...{ id: `team/Deployment/${name}`, namespace: 'team', kind: 'Deployment', name },
  ...{ team: 'team', application: '', component: name, applicationId: `team/Deployment/${name}` },
  ...{ dependsOn: [], stoppedDependencies: [], blockedBy: null, storesData: false, fromRainbond: false, warnings: [] },
  ...{ state: 'running', found: '', ready: 1, replicas: 1, hosts: [host], claims: [], urls: [], pinnedBy: [] },
  losses: [{ hosts: [host], outcome: 'returns', seconds: 59, reasons: ['one-replica'], ...loss }],
  ...more,
});
