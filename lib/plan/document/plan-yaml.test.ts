import fc from 'fast-check';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { newPlan, planTemplates } from '../new-plan';
import { samplePlan } from '../samples';
import { type Plan, planSchema, planSchemaVersion } from '../schema';
import { planFromYaml, planToYaml } from './plan-yaml';

const errors = (text: string) =>
  planFromYaml(text).errors.map(({ code, line, column, path }) => `${code} ${line}:${column} ${path}`.trim());

/** Strings that YAML could misinterpret or alter. */
const awkward = [
  '# why\napiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n',
  'no newline at the end',
  '\n\nlines before and after\n\n\n',
  'Windows\r\nlines\r\n',
  '  indented\n    more\n',
  '\ttab\n',
  'yes',
  'null',
  '~',
  '0123',
  '1e3',
  '2026-01-01',
  '- item',
  'key: value # comment',
  '"quoted" and \'quoted\'',
  '机架 甲：一号',
  'emoji \u{1F6A2} and \u2028 separator, \u0007 bell',
  '*alias &anchor !tag %directive @at `tick`',
  ' ',
];

const documents: [string, Plan][] = [
  ...planTemplates.map((template): [string, Plan] => [`template ${template}`, newPlan('prod', template, () => 0.3)]),
  ...awkward.map((text): [string, Plan] => [
    JSON.stringify(text),
    samplePlan((plan) => {
      plan.kubernetes.overrides = { kubeadm: text, containerd: text };
      plan.domains = [{ name: text, kind: 'room' }];
      plan.accepted = [
        { id: 'plan.etcd.odd', hosts: [text], path: '', reason: text, by: text, at: '2026-01-01T00:00:00Z' },
      ];
    }),
  ]),
  ...everyChoice(),
];

/** One plan for each kind of each section, with default values. */
function everyChoice(): [string, Plan][] {
  const sections: [keyof Plan, string[]][] = [
    ['storage', ['none', 'built-in', 'storage-class', 'external-nfs', 'nfs-server', 'ceph']],
    ['etcd', ['built-in', 'kubernetes', 'external']],
    ['registry', ['built-in', 'external']],
    ['database', ['built-in', 'external', 'mysql-pair']],
    ['rainbond', ['none', '5.17', '6.x']],
    ['artifacts', ['bundle', 'online']],
  ];
  return sections.flatMap(([section, kinds]) =>
    kinds.map((kind): [string, Plan] => [
      `${section} ${kind}`,
      planSchema.parse({
        ...samplePlan(),
        [section]: { kind, ...(kind === 'external' ? { declared: '3 members' } : {}) },
      }),
    ]),
  );
}

test.each(documents)('round-trips through YAML: %s', (_, plan) => {
  const imported = planFromYaml(planToYaml(plan));
  expect(imported.errors).toEqual([]);
  expect(imported.plan).toEqual(plan);
});

test('any valid plan round-trips through YAML', () => {
  const texts = fc.oneof(fc.string(), fc.string({ unit: 'binary' }), fc.constantFrom(...awkward));
  fc.assert(
    fc.property(documentsOf(planSchema, texts), (document) => {
      const plan = planSchema.parse(document);
      const imported = planFromYaml(planToYaml(plan));
      expect(imported.errors).toEqual([]);
      expect(imported.plan).toEqual(plan);
    }),
    { seed: 1, numRuns: 60 },
  );
});

/** Generates arbitrary values that match a schema. */
function documentsOf(schema: z.core.$ZodType, texts: fc.Arbitrary<string>): fc.Arbitrary<unknown> {
  const below = (inner: z.core.$ZodType) => documentsOf(inner, texts);
  if (schema instanceof z.ZodDefault || schema instanceof z.ZodPrefault || schema instanceof z.ZodOptional) {
    return fc.option(below(schema.def.innerType), { nil: undefined });
  }
  if (schema instanceof z.ZodNullable) return fc.option(below(schema.def.innerType), { nil: null });
  if (schema instanceof z.ZodString) return schema.format === 'regex' ? fc.constantFrom('2.3.9', '0.0.10') : texts;
  if (schema instanceof z.ZodBoolean) return fc.boolean();
  if (schema instanceof z.ZodNumber) {
    // zod reports infinite bounds for an unbounded number, but rejects Infinity as a value.
    const most = Number.MAX_VALUE;
    const range = { min: Math.max(schema.minValue ?? 0, -most), max: Math.min(schema.maxValue ?? 100, most) };
    return schema.isInt ? fc.integer(range) : fc.double({ ...range, noNaN: true });
  }
  if (schema instanceof z.ZodEnum) return fc.constantFrom(...schema.options);
  if (schema instanceof z.ZodLiteral) return fc.constantFrom(...schema.def.values);
  if (schema instanceof z.ZodArray) return fc.array(below(schema.def.element), { maxLength: 4 });
  // Record keys in a plan are finding value names or hostnames.
  if (schema instanceof z.ZodRecord) {
    return fc.dictionary(fc.constantFrom('found', 'needed', 'registry.k8s.io'), below(schema.def.valueType), {
      noNullPrototype: true,
    });
  }
  if (schema instanceof z.ZodUnion) return fc.oneof(...schema.def.options.map(below));
  if (schema instanceof z.ZodObject) {
    return fc.record(Object.fromEntries(Object.entries(schema.def.shape).map(([key, field]) => [key, below(field)])));
  }
  throw new Error(`no documents for a ${schema._zod.def.type}`);
}

test('a plan without component versions is unchanged by parsing and serializing', () => {
  const plan = samplePlan();
  const [stored, exported] = [JSON.stringify(plan), planToYaml(plan)];
  expect(exported).not.toContain('components');
  const read = planFromYaml(exported).plan;
  expect(JSON.stringify(planSchema.parse(JSON.parse(stored)))).toBe(stored);
  expect(read && planToYaml(read)).toBe(exported);
});

test('exports only explicitly set component versions', () => {
  const plan = samplePlan((each) => {
    each.kubernetes.components = { containerd: '2.3.9' };
  });
  expect(planToYaml(plan)).toContain('  components:\n    containerd: 2.3.9\n');
  expect(planFromYaml(planToYaml(plan)).plan).toEqual(plan);
});

test('exports no YAML anchors', () => {
  const plan = samplePlan();
  const roles = plan.hosts[0]?.roles ?? [];
  for (const host of plan.hosts) host.roles = roles;
  expect(planToYaml(plan)).not.toMatch(/[&*]a\d/);
});

test('accepts a plan in JSON', () => {
  const plan = samplePlan();
  expect(planFromYaml(JSON.stringify(plan)).plan).toEqual(plan);
});

test('reports the line and column of a syntax error', () => {
  expect(errors('schemaVersion: 1\nname: [a\n')[0]).toBe('syntax 3:1');
});

test('reports the positions of invalid values, missing fields and unknown fields', () => {
  const text = planToYaml(samplePlan())
    .replace('credential: ops-key', 'port: 99999')
    .replace('  address: 10.0.0.12', '  adress: 10.0.0.12');
  const lines = text.split('\n');
  const lineOf = (part: string) => lines.findIndex((line) => line.includes(part)) + 1;
  expect(errors(text)).toEqual([
    `tooBig ${lineOf('99999')}:13 hosts.0.ssh.port`,
    `missing ${lineOf('node-2')}:5 hosts.1.address`,
    `unknownField ${lineOf('adress')}:5 hosts.1.adress`,
  ]);
});

test('rejects an unknown field and lists the known ones', () => {
  const text = planToYaml(samplePlan()).replace('  podCidr:', '  podCIDR:');
  const [error] = planFromYaml(text).errors;
  expect(error).toMatchObject({ code: 'unknownField', found: 'podCIDR', path: 'kubernetes.podCIDR' });
  expect(error?.needed).toContain('podCidr');
});

test('migrates an older schema version', () => {
  const text = 'schemaVersion: 1\nname: prod\nentry: {api: {kind: host}, application: {kind: none}}\n';
  expect(planFromYaml(text).plan?.schemaVersion).toBe(planSchemaVersion);
});

test('distinguishes a newer plan from a document that isn’t a plan', () => {
  expect(errors('name: x\nschemaVersion: 9\n')).toEqual(['newerVersion 2:16']);
  expect(errors('kind: Pod\n')).toEqual(['noVersion 1:1']);
  expect(errors('')).toEqual(['noVersion 1:1']);
});
