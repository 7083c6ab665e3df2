import { namespace } from '../names';
import { pullSecretName } from './registry';

const account = 'local-path-provisioner-service-account';

/**
 * Defines the bash function `provisioner_signs_in`. It adds the pull secret to the only 6.x ServiceAccount without one,
 * and recreates its pod if stuck pulling. The operator resets the account on each reconcile, so this repeats while
 * waiting for components.
 */
export const provisionerPullSecretScript = `provisioner_signs_in() {
  local have pod
  have=$(kubectl -n ${namespace} get serviceaccount ${account} --ignore-not-found -o 'jsonpath={.metadata.name} {.imagePullSecrets[*].name}') || return 0
  case "$have " in ' ' | *' ${pullSecretName} '*) return 0 ;; esac
  kubectl -n ${namespace} patch serviceaccount ${account} -p '{"imagePullSecrets":[{"name":"${pullSecretName}"}]}' >/dev/null || return 0
  for pod in $(kubectl -n ${namespace} get pods -o 'go-template={{range .items}}{{if eq .spec.serviceAccountName "${account}"}}{{$name := .metadata.name}}{{range .status.containerStatuses}}{{with .state.waiting}}{{if or (eq .reason "ErrImagePull") (eq .reason "ImagePullBackOff")}}{{$name}}{{"\\n"}}{{end}}{{end}}{{end}}{{end}}{{end}}'); do
    kubectl -n ${namespace} delete pod "$pod" --wait=false >/dev/null || return 0
  done
}`;
