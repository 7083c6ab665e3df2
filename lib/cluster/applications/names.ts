import type { Named } from '@/lib/kubernetes/workloads/reading';
import type { ComponentName } from './component';

type ConsoleComponent = Omit<ComponentName, 'team'> & {
  namespace: string;
  /** The name of the component's Kubernetes workload. */
  name: string;
  region: string;
  /** Whether the component runs as a Deployment or StatefulSet. False for jobs, third-party services and drafts. */
  hasWorkload: boolean;
};

/** Display names from the Rainbond console's database. Teams are keyed by namespace, components by `service_id`. */
export type ConsoleNames = { teams: Map<string, string>; components: Map<string, ConsoleComponent> };

const columns = [
  't.namespace',
  't.tenant_alias',
  's.service_id',
  'g.group_name',
  's.service_cname',
  "CONCAT(g.k8s_app, '-', s.k8s_component_name)",
  's.service_region',
  "s.extend_method LIKE 'state%' AND s.create_status = 'complete' AND NOT (s.service_source <=> 'third_party')",
];

/** The query works on Rainbond 5.17 and 6. Values are hex-encoded to avoid the client's character set and escaping. */
export const namesQuery = `SELECT 'row', ${columns.map((each) => `HEX(CONVERT(IFNULL(${each}, '') USING utf8mb4))`).join(', ')}
FROM tenant_info t
LEFT JOIN tenant_service s ON s.tenant_id = t.tenant_id
LEFT JOIN service_group_relation r ON r.service_id = s.service_id
LEFT JOIN service_group g ON g.ID = r.group_id`;

/** Names appear in alerts and logs, so each must be one line. */
const decode = (hex: string) =>
  Buffer.from(hex, 'hex')
    .toString()
    .replace(/\p{Cc}/gu, ' ');

export function parseNames(output: string): ConsoleNames {
  const names: ConsoleNames = { teams: new Map(), components: new Map() };
  for (const line of output.split('\n')) {
    const fields = line.split('\t').map(decode);
    if (fields.length !== columns.length) continue;
    const [namespace = '', team = '', id, application = '', component = '', name = '', region = '', workload] = fields;
    names.teams.set(namespace, team);
    if (id)
      names.components.set(id, { namespace, application, component, name, region, hasWorkload: workload === '1' });
  }
  return names;
}

const applicationLabel = (labels: Named['labels']): string =>
  labels.rainbond_app ||
  labels['app.kubernetes.io/instance'] ||
  labels['app.kubernetes.io/part-of'] ||
  labels.release ||
  '';

/**
 * Returns a lookup of a workload's application ID, which is null outside any application. Display names can repeat, so
 * they identify only stopped components that have no labels left.
 */
export function applicationIds(workloads: Named[], names: ConsoleNames | null): (workload: Named) => string | null {
  const displayed = (workload: Named) => `${workload.namespace}/${nameOf(workload, names).application}`;
  const labelled = workloads.filter(({ labels }) => labels.rainbond_app);
  const known = new Map(labelled.map((workload) => [displayed(workload), workload.labels.rainbond_app]));
  return (workload) => {
    const name =
      applicationLabel(workload.labels) || known.get(displayed(workload)) || nameOf(workload, names).application;
    return name ? `${workload.namespace}/${name}` : null;
  };
}

/** Falls back to the English names in Rainbond's labels, then to those of Helm and Kubernetes. */
export function nameOf({ namespace, name, labels }: Named, names: ConsoleNames | null): ComponentName {
  const known = names?.components.get(labels.service_id ?? '');
  const app = labels.rainbond_app;
  return {
    // The label `tenant_name` is a random ID; the namespace is the team's English name.
    team: names?.teams.get(namespace) || namespace,
    application: known?.application || applicationLabel(labels),
    component: known?.component || (app && name.startsWith(`${app}-`) ? name.slice(app.length + 1) : name),
  };
}
