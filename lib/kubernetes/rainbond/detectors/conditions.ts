import { idleComponents } from '@/lib/idle-components';
import { type DiagnosisContext, nameOf, type Symptom } from '../diagnosis-context';
import { type RainbondCluster, timeOf } from '../objects';
import { databaseSymptom } from './database-fault';

/**
 * Grace period for conditions that can be False during startup, in milliseconds. The operator reconciles every 3 to 5
 * s, and its dependencies (the registry pod, CoreDNS on a new node) need a few passes.
 */
export const conditionGraceMs = 25_000;

type Condition = NonNullable<NonNullable<RainbondCluster['status']>['conditions']>[number];

export function detectConditionSymptoms(look: DiagnosisContext): Symptom[] {
  const { cluster } = look.objects;
  return (cluster?.status?.conditions ?? []).flatMap((condition) => {
    // Running aggregates the components, which are checked individually.
    if (condition.status !== 'False' || condition.type === 'Running') return [];
    return neverTrue(condition, cluster) ? [] : (signOf(look, condition) ?? []);
  });
}

/**
 * Whether a condition stays False even on a healthy cluster, because the operator checks something that doesn't exist.
 */
export function neverTrue({ type, reason, message = '' }: Condition, cluster: RainbondCluster | null): boolean {
  switch (type) {
    case 'Storage':
      // The operator checks for an RWX StorageClass, which 6.x never has, then for a test claim that releases no longer
      // create.
      return reason === 'InProgress' ? !cluster?.spec?.rainbondVolumeSpecRWX : /"foobar" not found/.test(message);
    case 'DNS':
      // The operator includes the image repository's port in the DNS lookup.
      return lookedUp(message).includes(':');
    case 'Running': {
      // The operator also waits for components that an external service replaces.
      if (reason === 'RbdComponentNotReady')
        return idleComponents(cluster?.spec ?? {}).some((name) => message.includes(`(${name})`));
      const others = cluster?.status?.conditions?.filter((each) => each.type !== type && each.status === 'False') ?? [];
      return reason === 'PrecheckNotReady' && others.every((each) => neverTrue(each, cluster));
    }
    default:
      return false;
  }
}

/** Extracts NAME, which may include a port, from `lookup NAME on SERVER: …` or `lookup NAME: …`. */
const lookedUp = (message = '') => /lookup (\S+?)(?=:? )/.exec(message)?.[1] ?? '';

function signOf(look: DiagnosisContext, condition: Condition): Symptom | null {
  const message = condition.message ?? '';
  const since = timeOf(condition.lastTransitionTime);
  const young = look.now - since < conditionGraceMs;
  const sign = (kind: Symptom['kind'], variant: string, values: Symptom['values'] = {}, component = ''): Symptom => ({
    kind,
    variant,
    subject: `condition ${condition.type}`,
    component,
    since,
    values: { condition: condition.type, ...values },
    evidence: look.clean(`${condition.type} False ${condition.reason ?? ''}: ${message}`),
    same: condition.type,
  });
  const inProgress = condition.reason === 'InProgress';
  switch (condition.type) {
    case 'DatabaseRegion':
    case 'DatabaseConsole':
      return inProgress
        ? null
        : {
            ...sign('database', ''),
            ...databaseSymptom(look, condition.type === 'DatabaseRegion' ? 'region' : 'console', message),
          };
    case 'DNS': {
      const name = lookedUp(message);
      // An unknown name is a permanent error; an unresponsive DNS server may still be starting.
      if (/no such host/.test(message)) return sign('dns', 'no-such-host', { name });
      return young || inProgress ? null : sign('dns', name === '' ? 'bad-name' : 'no-answer', { name });
    }
    case 'Storage': {
      if (young) return null;
      const wanted = look.objects.cluster?.spec?.rainbondVolumeSpecRWX?.storageClassName;
      const test = look.objects.claims.find((claim) => nameOf(claim) === 'foobar');
      const values = { class: test?.spec?.storageClassName ?? wanted ?? '' };
      return sign('storage', inProgress ? 'in-progress' : 'failed', values);
    }
    case 'Memory': {
      const [wanted = '', found = ''] = message.match(/\d+/g) ?? [];
      return sign('memory', 'cluster', { wanted: bytes(wanted), found: bytes(found) });
    }
    case 'ImageRepository': {
      if (young) return null;
      const image = /image (\S+?)[:,]? err/.exec(message)?.[1] ?? '';
      const domain = look.objects.cluster?.spec?.imageHub?.domain ?? '';
      return sign('image-pull', 'registry', { image, registry: domain || 'goodrain.me' }, 'rbd-hub');
    }
    default:
      return young ? null : sign('operator', 'condition', { reason: condition.reason ?? '' });
  }
}

/** Formats bytes as GiB with one decimal. */
const bytes = (text: string) => (text === '' ? '' : (Number(text) / 2 ** 30).toFixed(1));
