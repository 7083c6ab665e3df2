import { isMap } from '../../document-lines';
import { mergeOverride } from '../../merge';
import type { Document } from '../../overridden-file';
import { builderVariables } from '../builds/builder-variables';
import { packageVolumes } from '../builds/packages';
import { preloadedNames } from '../images/preload';
import { spreadComponents } from '../platform/failover';
import type { RainbondTarget } from '../target';
import { componentTelemetryOptOut } from './telemetry';

/**
 * Extra RbdComponent `spec` fields, keyed by component name. The chart must not set the same fields, because YAML
 * forbids duplicate keys. The exceptions are in `chartLists` (post-renderer.ts).
 */
export type ComponentFields = Record<string, Document>;

const sources: ((target: RainbondTarget) => ComponentFields)[] = [
  spreadComponents,
  componentTelemetryOptOut,
  preloadedNames,
  builderVariables,
  packageVolumes,
];

/**
 * Returns the fields that the post-renderer adds to the chart's components. Lists from several sources are
 * concatenated.
 */
export function componentFields(target: RainbondTarget): ComponentFields {
  const all: ComponentFields = {};
  for (const [name, fields] of sources.flatMap((source) => Object.entries(source(target)))) {
    const { value } = mergeOverride(all[name] ?? {}, fields);
    if (isMap(value)) all[name] = value;
  }
  return all;
}
