import path from 'node:path';
import type * as Library from '@kubernetes/client-node';

export const libraryName = '@kubernetes/client-node';

let loaded: typeof Library | undefined;

/** Kubernetes' client, read when a cluster is first asked for: its 870 files would be a third of the console's start. */
export function library(): typeof Library {
  // Not by an import of node:module, which bundlers follow.
  loaded ??= process
    .getBuiltinModule('node:module')
    .createRequire(path.resolve(/* turbopackIgnore: true */ 'package.json'))(libraryName) as typeof Library;
  return loaded;
}
