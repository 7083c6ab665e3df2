import { describe } from 'vitest';
import { testFix } from '@/lib/plan/fixes/testing';
import {
  planApplicationFailover,
  planKubernetesCni,
  planKubernetesSwitch,
  planKubernetesVersion,
  setCni,
  setKubernetesVersion,
  turnOn,
} from '@/lib/plan/rules/kubernetes';
import { testRule } from '@/lib/plan/rules/testing';
import type { Plan } from '@/lib/plan/schema';
import { installable } from '../releases/kubernetes-releases';

const newest = `v1.${installable.newest}`;

describe('set-cni', () => {
  testFix(setCni, [
    {
      title: 'a new cluster gets flannel',
      plan: ({ kubernetes }) => {
        kubernetes.cni = 'existing';
      },
      rule: 'plan.kubernetes.cni',
      says: 'Install flannel',
      gives: ({ kubernetes }) => kubernetes.cni,
      expected: 'flannel',
      stale: ({ kubernetes }) => {
        kubernetes.cni = 'flannel';
      },
    },
    {
      title: 'an existing cluster keeps its CNI',
      plan: ({ kubernetes }) => {
        Object.assign(kubernetes, { distribution: 'existing', kubeconfig: 'prod', cni: 'calico' });
      },
      rule: 'plan.kubernetes.cni',
      says: 'Use the cluster’s own pod network',
      gives: ({ kubernetes }) => kubernetes.cni,
      expected: 'existing',
    },
  ]);
});

describe('set-kubernetes-version', () => {
  testFix(setKubernetesVersion, [
    {
      title: 'the bundle’s version',
      plan: ({ kubernetes }) => {
        kubernetes.version = 'v1.36.1';
      },
      rule: 'plan.kubernetes.version',
      says: 'Use Kubernetes v1.36.3',
      gives: ({ kubernetes }) => kubernetes.version,
      expected: 'v1.36.3',
      stale: ({ kubernetes }) => {
        kubernetes.version = 'v1.36.3';
      },
    },
  ]);
});

describe('plan.kubernetes.version', () => {
  testRule(planKubernetesVersion, {
    accepted: [
      { title: 'the bundle’s version' },
      {
        title: 'a different version before the bundle is read',
        plan: ({ kubernetes }) => {
          kubernetes.version = 'v1.35.0';
        },
        bundle: null,
      },
      {
        title: 'one control plane on a version whose kubeadm cannot join a second',
        template: 'one-host',
        plan: ({ kubernetes }) => {
          kubernetes.version = 'v1.32.13';
        },
        bundle: null,
      },
      {
        title: 'the last day of its support',
        now: Date.parse('2027-06-28T23:59:59Z'),
      },
      {
        title: 'an existing cluster on an end-of-life version',
        plan: ({ kubernetes }) => {
          Object.assign(kubernetes, { distribution: 'existing', version: 'v1.30.14' });
        },
        now: Date.parse('2026-12-22'),
      },
      {
        title: 'an existing cluster of any version',
        plan: ({ kubernetes }) => {
          Object.assign(kubernetes, { distribution: 'existing', version: 'v1.27.3' });
        },
      },
      ...['v1.33.5+k3s1', 'v1.33.5-eks-3025e55', 'v1.34.1-aliyun.1'].map((version) => ({
        title: `an existing cluster of a vendor’s release, ${version}`,
        plan: ({ kubernetes }: Plan) => {
          Object.assign(kubernetes, { distribution: 'existing', version });
        },
      })),
      {
        title: 'an RKE2 release',
        plan: ({ kubernetes }) => {
          Object.assign(kubernetes, { distribution: 'rke2', version: 'v1.31.4+rke2r1' });
        },
      },
    ],
    rejected: [
      {
        title: 'an RKE2 release with kubeadm',
        plan: ({ kubernetes }) => {
          kubernetes.version = 'v1.36.3+rke2r1';
        },
        findings: [
          {
            severity: 'block',
            path: 'kubernetes.version',
            values: {
              problem: 'format',
              found: 'v1.36.3+rke2r1',
              oldest: 'v1.33',
              newest,
              bundled: '',
              until: '',
            },
            fix: 'set-kubernetes-version',
          },
        ],
      },
      {
        title: 'no leading v',
        plan: ({ kubernetes }) => {
          kubernetes.version = '1.36.3';
        },
        findings: [
          {
            severity: 'block',
            path: 'kubernetes.version',
            values: { problem: 'format', found: '1.36.3', oldest: 'v1.33', newest, bundled: '', until: '' },
            fix: 'set-kubernetes-version',
          },
        ],
      },
      {
        title: 'no patch version',
        plan: ({ kubernetes }) => {
          kubernetes.version = 'v1.36';
        },
        findings: [
          {
            severity: 'block',
            path: 'kubernetes.version',
            values: { problem: 'format', found: 'v1.36', oldest: 'v1.33', newest, bundled: '', until: '' },
            fix: 'set-kubernetes-version',
          },
        ],
      },
      {
        title: 'older than kubeadm v1beta4',
        plan: ({ kubernetes }) => {
          kubernetes.version = 'v1.30.9';
        },
        findings: [
          {
            severity: 'block',
            path: 'kubernetes.version',
            values: { problem: 'window', found: 'v1.30.9', oldest: 'v1.33', newest, bundled: '', until: '' },
            fix: 'set-kubernetes-version',
          },
        ],
      },
      ...['v1.31.14', 'v1.32.13'].map((version) => ({
        title: `several control planes on ${version}, whose kubeadm joins no second etcd member`,
        plan: ({ kubernetes }: Plan) => {
          kubernetes.version = version;
        },
        findings: [
          {
            severity: 'block' as const,
            path: 'kubernetes.version',
            values: { problem: 'join', found: version, oldest: 'v1.33', newest, bundled: '', until: '' },
            fix: 'set-kubernetes-version',
          },
        ],
      })),
      {
        title: 'the day after the end of its support',
        now: Date.parse('2027-06-29'),
        findings: [
          {
            severity: 'warn',
            path: 'kubernetes.version',
            values: {
              ...{ problem: 'ended', found: 'v1.36.3', oldest: 'v1.33', newest, bundled: '' },
              until: '2027-06-28',
            },
          },
        ],
      },
      {
        title: 'newer than the tested versions',
        plan: ({ kubernetes }) => {
          kubernetes.version = 'v1.99.0';
        },
        findings: [
          {
            severity: 'block',
            risk: true,
            path: 'kubernetes.version',
            values: { problem: 'newer', found: 'v1.99.0', oldest: 'v1.33', newest, bundled: '', until: '' },
            fix: 'set-kubernetes-version',
          },
        ],
      },
      {
        title: 'a version that differs from the bundle’s',
        plan: ({ kubernetes }) => {
          kubernetes.version = 'v1.36.2';
        },
        findings: [
          {
            severity: 'block',
            path: 'kubernetes.version',
            values: {
              problem: 'bundle',
              found: 'v1.36.2',
              oldest: 'v1.33',
              newest,
              bundled: 'v1.36.3',
              until: '',
            },
            fix: 'set-kubernetes-version',
          },
        ],
      },
    ],
  });
});

describe('plan.kubernetes.cni', () => {
  testRule(planKubernetesCni, {
    accepted: [
      { title: 'a new cluster with flannel' },
      {
        title: 'an existing cluster with its own CNI',
        plan: ({ kubernetes }) => {
          Object.assign(kubernetes, { distribution: 'existing', cni: 'existing' });
        },
      },
    ],
    rejected: [
      {
        title: 'a new cluster without a CNI',
        plan: ({ kubernetes }) => {
          Object.assign(kubernetes, { distribution: 'rke2', cni: 'existing' });
        },
        findings: [
          { severity: 'block', path: 'kubernetes.cni', values: { problem: 'nobody', cni: 'existing' }, fix: 'set-cni' },
        ],
      },
      {
        title: 'a second CNI for an existing cluster',
        plan: ({ kubernetes }) => {
          kubernetes.distribution = 'existing';
        },
        findings: [
          { severity: 'block', path: 'kubernetes.cni', values: { problem: 'second', cni: 'flannel' }, fix: 'set-cni' },
        ],
      },
    ],
  });
});

describe('plan.kubernetes.switch', () => {
  const fix = 'turn-on-kubernetes-switch';
  testRule(planKubernetesSwitch, {
    accepted: [
      { title: 'a new plan' },
      { title: 'explicitly disabled', plan: ({ kubernetes }) => Object.assign(kubernetes, { auditLog: false }) },
    ],
    rejected: [
      {
        title: 'an older plan without these settings',
        plan: ({ kubernetes }) => Object.assign(kubernetes, { encryptSecrets: undefined, fastFailover: undefined }),
        findings: [
          { severity: 'info', path: 'kubernetes.encryptSecrets', values: { problem: 'encryptSecrets' }, fix },
          { severity: 'warn', path: 'kubernetes.fastFailover', values: { problem: 'fastFailover' }, fix },
        ],
      },
    ],
  });
});

describe('plan.kubernetes.failover', () => {
  const older = { version: 'v1.35.2', applicationFailoverSeconds: 0, fastFailover: false };
  testRule(planApplicationFailover, {
    accepted: [
      { title: 'a new plan' },
      {
        title: 'fast failover enables the feature gate',
        plan: ({ kubernetes }) => Object.assign(kubernetes, older, { fastFailover: true }),
      },
    ],
    rejected: [
      {
        title: 'the API servers have no admission policies',
        plan: ({ kubernetes }) => Object.assign(kubernetes, older),
        findings: [{ severity: 'warn', path: 'kubernetes.applicationFailoverSeconds', values: { version: 'v1.35.2' } }],
      },
    ],
  });
});

describe('turn-on-kubernetes-switch', () => {
  testFix(turnOn, [
    {
      title: 'an older plan gets the audit log',
      plan: ({ kubernetes }) => Object.assign(kubernetes, { auditLog: undefined }),
      rule: 'plan.kubernetes.switch',
      says: 'Turn on the audit log',
      gives: ({ kubernetes }) => kubernetes.auditLog,
      expected: true,
      stale: ({ kubernetes }) => Object.assign(kubernetes, { auditLog: true }),
    },
  ]);
});
