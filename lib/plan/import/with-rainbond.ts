import { addRainbond } from '../rainbond/add-rainbond';
import { artifactsSchema, type Plan } from '../schema';
import type { ImportFormat } from './imported';

/** Whether files of this format specify if and how Rainbond is installed. */
export const describesRainbond = (format: ImportFormat | null): boolean => format === 'slipway' || format === 'roi';

/** Adds Rainbond to an imported plan. As in the templates, Slipway downloads the packages and images. */
export const importedWithRainbond = (plan: Plan, format: ImportFormat | null): Plan =>
  describesRainbond(format) ? plan : addRainbond({ ...plan, artifacts: artifactsSchema.parse({ kind: 'online' }) });
