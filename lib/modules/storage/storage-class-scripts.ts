import { CompileError } from '@/lib/runbook/compile-error';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';

/** Annotation with the checksum of an object's manifest. */
export const checksumAnnotation = 'slipway.io/manifest-sha256';
/** Defines the bash function `mark_of get KIND NAME`, which prints the checksum annotation. */
export const markOf = `mark_of() { kubectl "$@" --ignore-not-found -o 'jsonpath={.metadata.annotations.${checksumAnnotation.replaceAll('.', '\\.')}}'; }`;

/** An administrator may have set this, so it must survive when the class is recreated. */
const defaultAnnotation = 'storageclass.kubernetes.io/is-default-class';

/**
 * Validates the StorageClass name again, because it is interpolated into scripts and YAML.
 *
 * @throws CompileError
 */
export function assertValidStorageClassName(found: string): void {
  if (!/^[a-z0-9][a-z0-9.-]*$/.test(found))
    throw new CompileError('value-unusable', { path: 'storage.storageClass', found });
}

/**
 * Bash that manages the StorageClass in `path`. Classes are immutable, so `make` recreates a changed one. `refuse` must
 * run first, and fails if the class belongs to another provisioner.
 */
export function storageClassScripts(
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
  is_default=$(kubectl get storageclass ${name} --ignore-not-found -o 'jsonpath={.metadata.annotations.${defaultAnnotation.replaceAll('.', '\\.')}}')
  kubectl delete storageclass ${name} --ignore-not-found
  kubectl apply --server-side --force-conflicts -f ${path}
  [ "$is_default" != true ] || kubectl annotate --overwrite storageclass ${name} ${defaultAnnotation}=true >/dev/null
  kubectl annotate --overwrite storageclass ${name} ${checksumAnnotation}=@{sha256:${path}} >/dev/null
fi`,
  };
}
