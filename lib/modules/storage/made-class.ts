import { CompileError } from '@/lib/runbook/compile-error';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';

/** On an object, of which text it was made. */
export const mark = 'slipway.io/manifest-sha256';
/** bash: `mark_of get KIND NAME` prints it. */
export const markOf = `mark_of() { kubectl "$@" --ignore-not-found -o 'jsonpath={.metadata.annotations.${mark.replaceAll('.', '\\.')}}'; }`;

/** The rules refuse such a name before; it stands in scripts and YAML. @throws CompileError */
export function refuseUnusableClass(found: string): void {
  if (!/^[a-z0-9][a-z0-9.-]*$/.test(found))
    throw new CompileError('value-unusable', { path: 'storage.storageClass', found });
}

/**
 * bash for the StorageClass that a step makes from its file `path`. Kubernetes doesn't let a class be changed: one of another text is made anew
 * by `make`, and one of another provisioner is left alone by `refuse`, which comes before everything else.
 */
export function madeClass(
  storageClass: string,
  provisioner: string,
  path: string,
): { state: string; refuse: string; make: string } {
  const name = quote(storageClass);
  return {
    state: `${markOf}
${scriptFile('lib/modules/storage/made-class.sh', { class_name: storageClass, class_provisioner: provisioner, class_sum: `@{sha256:${path}}` })}`,
    refuse: `rc=0
said=$(class_is) || rc=$?
if [ "$rc" = 3 ]; then
  echo "$said (expected ${provisioner}). Choose an unused StorageClass name in the plan" >&2
  exit 1
fi`,
    make: `if [ "$rc" != 0 ]; then
  kubectl delete storageclass ${name} --ignore-not-found
  kubectl apply --server-side --force-conflicts -f ${path}
  kubectl annotate --overwrite storageclass ${name} ${mark}=@{sha256:${path}} >/dev/null
fi`,
  };
}
