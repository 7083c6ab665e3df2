import { describe } from 'vitest';
import { testFix } from '@/lib/plan/fixes/testing';
import { testRule } from '@/lib/plan/rules/testing';
import { sampleFacts, sampleFactsOf, withRainbond } from '@/lib/plan/samples';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import {
  planVipAdvert,
  planVipHost,
  planVipInterface,
  planVipSubnet,
  planVipTwice,
  planVipVrid,
  setAdvertInterval,
  setRouterId,
  shareEntry,
} from './rules';

describe('share-entry', () => {
  const kindsOf = ({ entry }: Plan) => [
    entry.api.kind,
    entry.application.kind === 'keepalived' && entry.application.address,
  ];

  testFix(shareEntry, [
    {
      title: 'both endpoints use the same address',
      plan: ({ entry }) => {
        if (entry.api.kind === 'keepalived') entry.application = { ...entry.api };
      },
      rule: 'plan.vip.twice',
      says: 'Use 10.0.0.100 for applications and the API',
      gives: kindsOf,
      expected: ['application-entry', '10.0.0.100'],
      stale: ({ hosts }) => {
        (hosts[0] as PlanHost).roles = ['gateway'];
      },
    },
    {
      title: 'Rainbond without an endpoint gets the API’s address',
      plan: (plan) =>
        withRainbond(plan, '6.x', ({ entry }) => {
          entry.application = { kind: 'none' };
        }),
      rule: 'plan.entry.none',
      says: 'Use 10.0.0.100 for applications and the API',
      gives: kindsOf,
      expected: ['application-entry', '10.0.0.100'],
      stale: ({ entry }) => {
        if (entry.api.kind === 'keepalived') entry.api.address = '10.0.0.200';
      },
    },
  ]);
});

describe('set-advert-interval', () => {
  testFix(setAdvertInterval, [
    {
      title: 'VRRPv2 with a fractional interval',
      plan: ({ entry }) => {
        Object.assign(entry.api, { vrrpVersion: 2, advertIntervalSeconds: 2.5 });
      },
      rule: 'plan.vip.advert',
      says: 'Send advertisements every 3 s',
      gives: ({ entry }) => entry.api.kind === 'keepalived' && entry.api.advertIntervalSeconds,
      expected: 3,
      stale: ({ entry }) => {
        entry.api = { kind: 'host' };
      },
    },
  ]);
});

describe('set-router-id', () => {
  function vip({ entry }: Plan) {
    if (entry.api.kind !== 'keepalived')
      throw new Error(`the sample plan has a virtual address, found ${entry.api.kind}`);
    return entry.api;
  }
  const idsOf = ({ entry }: Plan) =>
    [entry.api, entry.application].map((choice) => choice.kind === 'keepalived' && choice.virtualRouterId);

  testFix(setRouterId, [
    {
      title: 'replaces the default ID with one derived from the plan name',
      plan: (plan) => {
        vip(plan).virtualRouterId = 51;
      },
      rule: 'plan.vip.vrid',
      says: 'Use router ID 241',
      gives: idsOf,
      expected: [241, false],
      stale: ({ entry }) => {
        entry.api = { kind: 'host' };
      },
    },
    {
      title: 'two VIPs with the same router ID',
      plan: (plan) => {
        plan.entry.application = { ...vip(plan), address: '10.0.0.101' };
      },
      rule: 'plan.vip.vrid',
      says: 'Use router ID 241',
      gives: idsOf,
      expected: [92, 241],
    },
    {
      title: 'skips the ID of the other VIP',
      plan: (plan) => {
        plan.entry.application = { ...vip(plan), address: '10.0.0.101', virtualRouterId: 241 };
        vip(plan).virtualRouterId = 51;
      },
      rule: 'plan.vip.vrid',
      says: 'Use router ID 242',
      gives: idsOf,
      expected: [242, 241],
    },
  ]);
});

describe('plan.vip.host', () => {
  testRule(planVipHost, {
    accepted: [
      { title: 'a free address' },
      {
        title: 'a VIP assigned to a host after an install',
        facts: (plan) =>
          sampleFactsOf(plan, ({ addresses }) => {
            addresses.push({ interface: 'eth0', address: '10.0.0.100', prefix: 32, family: 'inet' });
          }),
      },
    ],
    rejected: [
      {
        title: "a host's address",
        plan: ({ entry }) => {
          if (entry.api.kind === 'keepalived') entry.api.address = '10.0.0.12';
        },
        findings: [
          {
            severity: 'block',
            hosts: ['node-2'],
            path: 'entry.api.address',
            values: { found: '10.0.0.12', host: 'node-2' },
          },
        ],
      },
      {
        title: "a host's internal address",
        plan: ({ hosts }) => {
          (hosts[0] as PlanHost).internalAddress = '10.0.0.100';
        },
        findings: [
          {
            severity: 'block',
            hosts: ['node-1'],
            path: 'entry.api.address',
            values: { found: '10.0.0.100', host: 'node-1' },
          },
        ],
      },
    ],
  });
});

describe('plan.vip.twice', () => {
  const both = (address: string) => (plan: Plan) => {
    const { api } = plan.entry;
    if (api.kind === 'keepalived') plan.entry.application = { ...api, address };
  };

  testRule(planVipTwice, {
    accepted: [
      { title: 'two addresses', plan: both('10.0.0.101') },
      {
        title: 'two empty addresses',
        plan: (plan) => {
          both('')(plan);
          if (plan.entry.api.kind === 'keepalived') plan.entry.api.address = '';
        },
      },
    ],
    rejected: [
      {
        title: 'one address, which the gateways could share',
        plan: both('10.0.0.100'),
        findings: [
          {
            severity: 'block',
            path: 'entry.api.address',
            values: { found: '10.0.0.100', shareable: 'yes' },
            fix: 'share-entry',
          },
        ],
      },
      {
        title: 'one address, with gateways that are not control planes',
        template: 'six-hosts',
        plan: both('10.0.0.100'),
        findings: [{ severity: 'block', path: 'entry.api.address', values: { found: '10.0.0.100', shareable: 'no' } }],
      },
    ],
  });
});

describe('plan.vip.subnet', () => {
  testRule(planVipSubnet, {
    accepted: [
      { title: 'in the network of every control plane', facts: sampleFactsOf },
      { title: 'unknown networks, same first three octets' },
      {
        title: 'a network wider than a /24',
        plan: ({ entry }) => {
          if (entry.api.kind === 'keepalived') entry.api.address = '10.0.3.100';
        },
        facts: (plan) =>
          sampleFactsOf(plan, ({ addresses }) => {
            for (const each of addresses) each.prefix = 22;
          }),
      },
    ],
    rejected: [
      {
        title: 'outside the subnet in the host facts',
        plan: ({ entry }) => {
          if (entry.api.kind === 'keepalived') entry.api.address = '10.0.1.100';
        },
        facts: sampleFactsOf,
        findings: [
          {
            severity: 'block',
            hosts: ['node-1'],
            path: 'entry.api.address',
            values: { problem: 'outside', found: '10.0.1.100', host: 'node-1', network: '10.0.0.0/24' },
          },
          {
            severity: 'block',
            hosts: ['node-2'],
            path: 'entry.api.address',
            values: { problem: 'outside', found: '10.0.1.100', host: 'node-2', network: '10.0.0.0/24' },
          },
          {
            severity: 'block',
            hosts: ['node-3'],
            path: 'entry.api.address',
            values: { problem: 'outside', found: '10.0.1.100', host: 'node-3', network: '10.0.0.0/24' },
          },
        ],
      },
      {
        title: 'outside the subnet of the only host with facts',
        plan: ({ entry }) => {
          if (entry.api.kind === 'keepalived') entry.api.address = '10.0.1.100';
        },
        facts: () => ({ 'node-2': sampleFacts('10.0.0.12') }),
        findings: [
          {
            severity: 'block',
            hosts: ['node-2'],
            path: 'entry.api.address',
            values: { problem: 'outside', found: '10.0.1.100', host: 'node-2', network: '10.0.0.0/24' },
          },
        ],
      },
      {
        title: 'already assigned to a host but outside its subnet',
        plan: ({ entry }) => {
          if (entry.api.kind === 'keepalived') entry.api.address = '10.0.1.100';
        },
        facts: () => ({
          'node-1': sampleFacts('10.0.0.11', ({ addresses }) => {
            addresses.push({ interface: 'eth0', address: '10.0.1.100', prefix: 32, family: 'inet' });
          }),
        }),
        findings: [
          {
            severity: 'block',
            hosts: ['node-1'],
            path: 'entry.api.address',
            values: { problem: 'outside', found: '10.0.1.100', host: 'node-1', network: '10.0.0.0/24' },
          },
        ],
      },
      {
        title: 'the broadcast address',
        plan: ({ entry }) => {
          if (entry.api.kind === 'keepalived') entry.api.address = '10.0.0.255';
        },
        facts: () => ({ 'node-1': sampleFacts('10.0.0.11') }),
        findings: [
          {
            severity: 'block',
            hosts: ['node-1'],
            path: 'entry.api.address',
            values: { problem: 'broadcast', found: '10.0.0.255', host: 'node-1', network: '10.0.0.0/24' },
          },
        ],
      },
      {
        title: 'outside the estimated subnet',
        plan: ({ entry }) => {
          if (entry.api.kind === 'keepalived') entry.api.address = '192.168.7.1';
        },
        findings: [
          {
            severity: 'warn',
            path: 'entry.api.address',
            values: { problem: 'unknown', found: '192.168.7.1', host: '', network: '' },
          },
        ],
      },
    ],
  });
});

describe('plan.vip.vrid', () => {
  function vip(entry: Plan['entry']['api']) {
    if (entry.kind !== 'keepalived') throw new Error(`the sample plan has a virtual address, found ${entry.kind}`);
    return entry;
  }

  testRule(planVipVrid, {
    accepted: [
      { title: 'a custom router ID' },
      {
        title: 'one router for one shared address',
        plan: ({ entry }) => {
          entry.application = { ...vip(entry.api), address: '10.0.0.100' };
        },
      },
    ],
    rejected: [
      {
        title: 'the default router ID',
        plan: ({ entry }) => {
          vip(entry.api).virtualRouterId = 51;
        },
        findings: [
          {
            severity: 'warn',
            path: 'entry.api.virtualRouterId',
            values: { problem: 'default', found: 51 },
            fix: 'set-router-id',
          },
        ],
      },
      {
        title: 'one id for two addresses',
        plan: ({ entry }) => {
          entry.application = { ...vip(entry.api), address: '10.0.0.101' };
        },
        findings: [
          {
            severity: 'block',
            path: 'entry.application.virtualRouterId',
            values: { problem: 'shared', found: 92 },
            fix: 'set-router-id',
          },
        ],
      },
    ],
  });
});

describe('plan.vip.advert', () => {
  testRule(planVipAdvert, {
    accepted: [
      { title: 'version 3 with a third of a second' },
      {
        title: 'version 2 with whole seconds',
        plan: ({ entry }) => {
          Object.assign(entry.api, { vrrpVersion: 2, advertIntervalSeconds: 1 });
        },
      },
    ],
    rejected: [
      {
        title: 'version 2 with a fractional interval',
        plan: ({ entry }) => {
          Object.assign(entry.api, { vrrpVersion: 2, advertIntervalSeconds: 0.3 });
        },
        findings: [
          {
            severity: 'block',
            path: 'entry.api.advertIntervalSeconds',
            values: { found: 0.3, needed: 1 },
            fix: 'set-advert-interval',
          },
        ],
      },
      {
        title: 'version 2 with 2.5 seconds',
        plan: ({ entry }) => {
          Object.assign(entry.api, { vrrpVersion: 2, advertIntervalSeconds: 2.5 });
        },
        findings: [
          {
            severity: 'block',
            path: 'entry.api.advertIntervalSeconds',
            values: { found: 2.5, needed: 3 },
            fix: 'set-advert-interval',
          },
        ],
      },
    ],
  });
});

describe('plan.vip.interface', () => {
  const onInterface = (name: string) => ({
    plan: ({ entry }: Plan) => void Object.assign(entry.api, { address: '192.0.2.100', interface: name }),
    facts: () => ({
      'node-1': sampleFacts('10.0.0.11', ({ addresses }) => {
        addresses.push({ interface: 'users0', address: '192.0.2.11', prefix: 24, family: 'inet' });
      }),
    }),
  });
  testRule(planVipInterface, {
    accepted: ['', 'users0'].map((name) => ({ title: `the interface “${name}”`, ...onInterface(name) })),
    rejected: ['eth0', 'user0'].map((found) => ({
      title: `the interface ${found}`,
      ...onInterface(found),
      findings: [
        {
          severity: 'block' as const,
          risk: true as const,
          hosts: ['node-1'],
          path: 'entry.api.interface',
          values: { host: 'node-1', address: '192.0.2.100', found, needed: 'users0' },
        },
      ],
    })),
  });
});
