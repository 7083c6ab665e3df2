import { hasManagedMysql } from '@/lib/modules/database/in-cluster';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { platformImages } from '@/lib/plan/images/chart-images';
import { registryHostOf } from '@/lib/plan/images/rainbond-images';
import { withRelease } from '@/lib/plan/releases/with-release';
import { hostsWithRole, type Plan, type Rainbond } from '@/lib/plan/schema';
import type { CompileErrorCode } from '@/lib/runbook/compile-error';
import type { Runbook } from '@/lib/runbook/runbook';
import { gatewayRestarts, hasRollingGatewayUpdate } from '../gateway-pause';
import type { ReviewMessage, Section } from '../prepared';
import { describeUpgradeArtifacts } from '../upgrade-kubernetes/judge';
import type { RainbondPreUpgradeState } from './inspect';

/** Reasons to refuse the upgrade. Messages: `operations.upgrade-rainbond.refused.<code>`. */
export const refusalCodes = [
  ...['no-cluster', 'no-rainbond', 'old-line', 'changed', 'unasked', 'no-bundle', 'no-sources'],
  ...['no-version', 'no-such-version', 'risks'],
] as const;
/** Messages for compile error codes are in `runbook.errors`. */
export type Refusal = (typeof refusalCodes)[number] | CompileErrorCode;

/** Input for the upgrade's review. */
export type RainbondUpgradeInput = {
  /** The plan with the target release. */
  plan: Plan;
  rainbond: Rainbond;
  found: string;
  version: string;
  look: RainbondPreUpgradeState;
  index: BundleIndex;
  runbook: Runbook;
};

const line = (text: string, values: ReviewMessage['values'] = {}, below: ReviewMessage[] = []): ReviewMessage => ({
  ...{ text, values },
  ...(below.length > 0 && { below }),
});

/** New images that hosts must pull themselves. `offline` means the hosts may be unable to reach the registry. */
function imagesToPull({
  plan,
  rainbond,
  found,
  index,
}: Pick<RainbondUpgradeInput, 'plan' | 'rainbond' | 'found' | 'index'>) {
  const { artifacts, registry } = plan;
  const repository = rainbond.imageRepository;
  const there = new Set(index.images.flatMap(({ tags }) => tags));
  const before = platformImages(withRelease(plan, found), index.chartImages);
  const images = platformImages(plan, index.chartImages)
    .filter((image) => !before.includes(image) && !there.has(image))
    .map((image) => line('image', { image }));
  const reached = registry.kind === 'external' && registry.address === registryHostOf(repository);
  return { images, offline: artifacts.kind === 'bundle' && !reached };
}

/** Irreversible changes and existing problems that the user must accept. */
export function risksOf(
  about: Pick<RainbondUpgradeInput, 'plan' | 'rainbond' | 'found' | 'look' | 'index'>,
): ReviewMessage[] {
  const { plan, found, look } = about;
  const { database } = plan;
  const ill = [
    ...look.ill.map(({ name, ready, wanted }) => line('component', { name, ready, wanted })),
    ...look.nodes.map((name) => line('node', { name })),
  ];
  const { images, offline } = imagesToPull(about);
  return [
    ...(ill.length > 0 ? [line('risk.ill', { count: ill.length }, ill)] : []),
    ...(database.kind === 'external'
      ? [
          line('risk.external', {
            ...{ address: `${database.host}:${database.port}`, found },
            names: [database.consoleDatabase, database.regionDatabase],
          }),
        ]
      : []),
    ...(database.kind === 'built-in' ? [line('risk.built-in', { found })] : []),
    ...(offline && images.length > 0 ? [line('risk.images', { count: images.length }, images)] : []),
  ];
}

function awaySaid({ plan, rainbond, version }: RainbondUpgradeInput): ReviewMessage[] {
  const gateways = hostsWithRole(plan, 'gateway').length;
  const inTurn = gateways > 1 && hasRollingGatewayUpdate(rainbond, version);
  return [
    ...(rainbond.console ? [line('away.console', { count: rainbond.consoleReplicas })] : []),
    line(inTurn ? 'away.inTurn' : 'away.together', { count: gateways }),
    ...gatewayRestarts(plan),
    line('away.pods'),
  ];
}

/** The sections of the review page. */
export function upgradeSections(about: RainbondUpgradeInput): Section[] {
  const { plan, rainbond, found, version, index, runbook } = about;
  const backsUp = hasManagedMysql(plan);
  const values = { found, version, repository: rainbond.imageRepository };
  const lines = (part: string, texts: string[]) => texts.map((text) => line(`${part}.${text}`, values));
  const { images, offline } = imagesToPull(about);
  const brings = runbook.steps.some(({ uploads }) => uploads.length > 0);
  const sections: Section[] = [
    { title: { text: 'section.versions' }, lines: lines('version', ['now', 'line']) },
    { title: { text: 'section.risks' }, lines: risksOf(about) },
    { title: { text: 'section.away' }, lines: awaySaid(about) },
    {
      title: { text: 'section.supplies' },
      lines: [
        ...(brings ? describeUpgradeArtifacts({ plan, index, runbook }) : []),
        ...(!offline && images.length > 0
          ? [line('supplies.pulled', { ...values, count: images.length }, images)]
          : []),
      ],
    },
    {
      title: { text: 'section.happens' },
      lines: lines('does', [
        ...['look', 'images', ...(backsUp ? ['backup'] : [])],
        ...(runbook.steps.some(({ precedes }) => precedes) ? ['snapshot'] : []),
        ...['chart', 'operator', 'components', 'proof', 'plan'],
      ]),
      inOrder: true,
    },
    {
      title: { text: 'section.back' },
      lines: lines('way', ['before', 'end', backsUp ? 'restore' : 'own', 'retry']),
    },
  ];
  return sections.filter((section) => section.lines.length > 0);
}
