import { z } from 'zod';
import { idleComponents } from '@/lib/idle-components';
import { steps } from '@/lib/modules/lists/steps';
import { type Document, mergedValues, mergedValuesFile } from '../../overridden-file';
import type { StepFile } from '../../runbook';
import type { RainbondTarget } from '../target';

export const valuesPath = '/run/slipway/rainbond-helm/values.yaml';
const source = 'rainbond.values';

/** Helm values, before the plan's raw values are merged. */
export const chartValues = (target: RainbondTarget): Document => steps.rainbond[target.rainbond.kind].values(target);

/**
 * Generates the Helm values file and merges the plan's raw values last.
 *
 * @throws CompileError if the raw values aren't a map
 */
export function valuesFile(target: RainbondTarget): StepFile {
  return mergedValuesFile(valuesPath, '0600', chartValues(target), target.rainbond.values, source);
}

const switchable = z
  .object({ enable: z.boolean().catch(false), domain: z.string().catch('') })
  .catch({ enable: false, domain: '' });
/** Chart values that replace a built-in Rainbond service. Other values are left for the chart to validate. */
const clusterSchema = z.object({
  Cluster: z.object({
    imageHub: switchable,
    RWX: switchable,
    regionDatabase: switchable,
    uiDatabase: switchable,
    etcd: switchable,
  }),
});

/**
 * Returns the components that the chart creates but the operator never starts with these values.
 *
 * @throws CompileError if the raw values aren't a map
 */
export function unusedComponentsOf(target: RainbondTarget): string[] {
  const values = clusterSchema.safeParse(mergedValues(chartValues(target), target.rainbond.values, source));
  if (!values.success) return [];
  const { imageHub, RWX, regionDatabase, uiDatabase, etcd } = values.data.Cluster;
  const given = ({ enable }: { enable: boolean }) => (enable ? {} : null);
  return idleComponents({
    imageHub: imageHub.enable ? { domain: imageHub.domain } : null,
    rainbondVolumeSpecRWX: given(RWX),
    regionDatabase: given(regionDatabase),
    uiDatabase: given(uiDatabase),
    etcdConfig: given(etcd),
  });
}
