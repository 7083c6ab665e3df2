import { lineOf } from '@/lib/modules/of-plan';
import type { Step } from '../runbook';
import { waitFor } from '../step';
import { clusterStep } from './cluster-step';
import { architectures, exitProgram } from './exit-program';
import { namespace, proofNamespace } from './names';
import { proved } from './proved';
import { builtInRegistry } from './registry';
import type { RainbondTarget } from './target';

const folder = '/run/slipway/rainbond-registry-proof';
const image = 'slipway-proof/exit';
const media = 'application/vnd.docker';

/**
 * bash: `registry METHOD PATH TYPE FILE` asks the built-in registry at the entry and prints its answer. Its login reaches no command line,
 * and the host needs no curl.
 */
export const registryAsk = ({
  entryAddress,
}: Pick<RainbondTarget, 'entryAddress'>) => `registry() { # METHOD PATH TYPE FILE
  { printf '%s %s HTTP/1.1\\r\\nHost: ${builtInRegistry}\\r\\nAuthorization: Basic %s\\r\\nConnection: close\\r\\nContent-Type: %s\\r\\nContent-Length: %s\\r\\n\\r\\n' "$1" "$2" "$login" "$3" "$(stat -c %s "$4")"; cat "$4"; } |
    timeout 20 openssl s_client -connect ${entryAddress}:443 -servername ${builtInRegistry} -quiet 2>/dev/null | tr -d '\\000\\r'
}
answered() { # STATUS ANSWER WHAT
  local line
  line=$(awk 'NR == 1' <<< "$2")
  case $line in 'HTTP/1.'?" $1 "*) ;; *) echo "the built-in registry at ${entryAddress}:443 answers '\${line:-nothing}' to $3"; return 1 ;; esac
}`;

/** bash: `push` makes an image of one small program for each architecture, and puts it into the registry. */
export const pushImage = `digest() { sha256sum "$1" | cut -c1-64; }
blob() { # FILE
  local answer place
  answer=$(registry POST /v2/${image}/blobs/uploads/ application/octet-stream /dev/null) || true
  answered 202 "$answer" 'an upload' || return 1
  place=$(awk 'tolower($1) == "location:" { print $2; exit }' <<< "$answer" | sed -E 's#^https?://[^/]+##')
  case $place in *\\?*) place="$place&" ;; *) place="$place?" ;; esac
  answer=$(registry PUT "\${place}digest=sha256:$(digest "$1")" application/octet-stream "$1") || true
  answered 201 "$answer" 'a layer'
}
push() {
  local answer
  blob layer.tar.gz && blob config.json || return 1
  answer=$(registry PUT /v2/${image}/manifests/1 ${media}.distribution.manifest.v2+json manifest.json) || true
  answered 201 "$answer" 'an image'
}
make_image() {
  mkdir -p root
${architectures.map((name) => `  base64 -d > root/exit-${name} <<< ${exitProgram(name).toString('base64')}`).join('\n')}
  chmod -R 0755 root
  tar --owner=0 --group=0 --numeric-owner --mtime=@0 -C root -cf layer.tar ${architectures.map((name) => `exit-${name}`).join(' ')}
  gzip -n -c layer.tar > layer.tar.gz
  printf '{"architecture":"amd64","os":"linux","config":{},"rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}' "$(digest layer.tar)" > config.json
  printf '{"schemaVersion":2,"mediaType":"${media}.distribution.manifest.v2+json","config":{"mediaType":"${media}.container.image.v1+json","size":%s,"digest":"sha256:%s"},"layers":[{"mediaType":"${media}.image.rootfs.diff.tar.gzip","size":%s,"digest":"sha256:%s"}]}' \\
    "$(stat -c %s config.json)" "$(digest config.json)" "$(stat -c %s layer.tar.gz)" "$(digest layer.tar.gz)" > manifest.json
}`;

/** bash: `pods` prints a pod for each node that is ready, which pulls the image with the login that applications get, and runs it. */
export const proofPods = `pods() {
  local name architecture number=0
  kubectl get nodes -o 'go-template={{range .items}}{{$ready := "False"}}{{range .status.conditions}}{{if eq .type "Ready"}}{{$ready = .status}}{{end}}{{end}}{{.metadata.name}} {{.status.nodeInfo.architecture}} {{$ready}}{{"\\n"}}{{end}}' |
    awk '$3 == "True" { print $1, $2 }' | while read -r name architecture; do
      number=$((number + 1))
      cat <<POD
---
apiVersion: v1
kind: Pod
metadata: {name: pull-$number, namespace: ${proofNamespace}, labels: {app: slipway-registry-proof}}
spec:
  nodeName: "$name"
  restartPolicy: Never
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 0
  tolerations: [{operator: Exists}]
  imagePullSecrets: [{name: registry}]
  containers:
  - {name: exit, image: "${builtInRegistry}/${image}:1", imagePullPolicy: Always, command: [/exit-$architecture]}
POD
    done
}
pulled() {
  local left
  left=$(kubectl -n ${proofNamespace} get pods -l app=slipway-registry-proof -o 'go-template={{range .items}}{{if ne .status.phase "Succeeded"}}{{.spec.nodeName}}: {{.status.phase}}{{range .status.containerStatuses}}{{with .state.waiting}} {{.reason}} {{.message}}{{end}}{{with .state.terminated}} {{.reason}} {{.message}}{{end}}{{end}}{{"\\n"}}{{end}}{{end}}') || return 1
  [ -z "$left" ] || { printf 'no image of ${builtInRegistry} on %s\\n' "$left"; return 1; }
}`;

/**
 * An image is pushed to the built-in registry through the entry, and every node pulls it as it would an application's: by the name
 * goodrain.me, which its hosts file and its containerd must know. Null with a registry of the site, which preflight has tried, and for 5.17,
 * which leaves the hosts files to the nodes' administrators.
 */
export function rainbondRegistryProof(target: RainbondTarget, needs: string[]): Step | null {
  if (target.plan.registry.kind !== 'built-in' || !lineOf(target.rainbond.kind).provesRegistry) return null;
  const kept = proved(target, 'slipway-registry-proved');
  return clusterStep(target, {
    action: 'rainbond-registry-proof',
    phase: 'proof',
    needs,
    observe: `${kept}
wanted=$(proof_key 2>/dev/null) || exit 1
[ "$(proved_for 2>/dev/null)" = "$wanted" ] || exit 1`,
    act: `${kept}
${waitFor}
${registryAsk(target)}
${pushImage}
${proofPods}
umask 077
work=${folder}/image
rm -rf -- "$work"
mkdir -p "$work"
cd "$work"
remove() { cd /; rm -rf -- "$work"; kubectl delete namespace ${proofNamespace} --ignore-not-found --wait="$1" >/dev/null; }
trap 'remove false || true' EXIT
user=$(kubectl -n ${namespace} get rainbondclusters.rainbond.io rainbondcluster -o 'jsonpath={.spec.imageHub.username}')
password=$(kubectl -n ${namespace} get rainbondclusters.rainbond.io rainbondcluster -o 'jsonpath={.spec.imageHub.password}')
login=$(printf '%s:%s' "$user" "$password" | base64 -w 0)
make_image
wait_for 180 'the built-in registry' push
echo 'An image was pushed to ${builtInRegistry}'
kubectl delete namespace ${proofNamespace} --ignore-not-found --wait=true >/dev/null
kubectl create namespace ${proofNamespace} >/dev/null
printf '{"auths":{"${builtInRegistry}":{"auth":"%s"}}}' "$login" > login.json
kubectl -n ${proofNamespace} create secret generic registry --type=kubernetes.io/dockerconfigjson --from-file=.dockerconfigjson=login.json >/dev/null
pods > pods.yaml
kubectl apply -f pods.yaml
if ! wait_for 240 'the image on every node' pulled; then
  echo 'A node needs the name ${builtInRegistry} in /etc/hosts, which the operator writes, and its containerd a hosts.toml with skip_verify = true for that name, which is written where the plan has an SSH login for the node' >&2
  exit 1
fi
echo "Pulled and run on $(grep -c '^kind: Pod' pods.yaml) nodes"
keep_proof
remove true`,
    verify: `${kept}
[ "$(proved_for)" = "$(proof_key)" ] || { echo 'No image of the built-in registry was pulled on these nodes' >&2; exit 1; }
echo 'Every node pulls images of ${builtInRegistry}'`,
    deadlineSeconds: { act: 600 },
    estimateSeconds: 15,
  });
}
