import { CompileError } from '@/lib/runbook/compile-error';
import { quote } from '@/lib/text/quote';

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
class_is() { # whose it is, and of which text
  local provisioner sum
  provisioner=$(kubectl get storageclass ${name} --ignore-not-found -o 'jsonpath={.provisioner}') || return 2
  case $provisioner in
    ${provisioner}) ;;
    '') echo 'StorageClass '${name}' is not there'; return 1 ;;
    *) echo 'StorageClass '${name}" is of another provisioner: $provisioner"; return 3 ;;
  esac
  sum=$(mark_of get storageclass ${name}) || return 2
  [ "$sum" = @{sha256:${path}} ] || { echo 'StorageClass '${name}' was made for another plan'; return 1; }
}`,
    refuse: `rc=0
said=$(class_is) || rc=$?
if [ "$rc" = 3 ]; then
  echo "$said; needed: a name that is free, or a class of ${provisioner}. Choose another StorageClass name in the plan" >&2
  exit 1
fi`,
    make: `if [ "$rc" != 0 ]; then
  kubectl delete storageclass ${name} --ignore-not-found
  kubectl apply --server-side --force-conflicts -f ${path}
  kubectl annotate --overwrite storageclass ${name} ${mark}=@{sha256:${path}} >/dev/null
fi`,
  };
}
