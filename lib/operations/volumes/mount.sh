#!/bin/bash
# Mounts claims in a pod that only pauses, which works on every storage. `mount_claims` prints the pod's node and UID; the data are then read
# and written on that node (files.sh). A volume that is a folder of one node needs no pod: then it prints that node and the folder.
: "${namespace?of the claims}"
: "${claims?with spaces between; the first is mounted at /volume/0}"
: "${pod?its name}"
: "${node?where the first claim is provisioned if it has no volume yet; empty for any}"
. lib/runbook/wait-for.sh
. lib/recovery/volumes/stall.sh

users_of() { # CLAIM: `POD NODE` for each pod that uses it
  # shellcheck disable=SC2016
  kubectl -n "$namespace" get pods -l '!slipway.io/volume-pod' --field-selector status.phase!=Succeeded,status.phase!=Failed \
    -o 'go-template={{range .items}}{{$pod := .}}{{range .spec.volumes}}{{with .persistentVolumeClaim}}{{.claimName}} {{$pod.metadata.name}} {{or $pod.spec.nodeName ""}}{{"\n"}}{{end}}{{end}}{{end}}' |
    awk -v claim="$1" '$1 == claim { print $2, $3 }'
}

pod_manifest() { # IMAGE NODE [RESOURCES]
  local claim index=0 mounts='' volumes=''
  # With the applications' short failover time, a brief stall of the node would unmount the volume in the middle of a copy.
  local placement='tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 360}]'
  for claim in $claims; do
    mounts+="{name: v$index, mountPath: /volume/$index},"
    volumes+="{name: v$index, persistentVolumeClaim: {claimName: \"$claim\"}},"
    index=$((index + 1))
  done
  # Not nodeName: only the scheduler binds a claim that waits for its first consumer.
  [ -z "$2" ] || placement="tolerations: [{operator: Exists}]
  affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [\"$2\"]}]}]}}}"
  cat << POD
apiVersion: v1
kind: Pod
metadata: {name: $pod, labels: {slipway.io/volume-pod: "true"}}
spec:
  $placement
  activeDeadlineSeconds: 180000
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
  securityContext: {runAsNonRoot: true, runAsUser: 65535, seccompProfile: {type: RuntimeDefault}}
  volumes: [$volumes]
  containers:
    - name: pause
      image: "$1"
      imagePullPolicy: IfNotPresent
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      resources: {${3:-}}
      volumeMounts: [$mounts]
POD
}

pod_runs() {
  [ "$(kubectl -n "$namespace" get pod "$pod" -o 'jsonpath={.status.phase}')" != Running ] || return 0
  kubectl -n "$namespace" get events --field-selector "involvedObject.name=$pod,type=Warning" -o 'jsonpath={range .items[*]}{.message}{"\n"}{end}' | tail -n 1
  return 1
}

nfs_server_of() { # CLAIM: prints nothing for other storage
  local volume class server provisioner
  IFS='|' read -r volume class < <(kubectl -n "$namespace" get persistentvolumeclaim "$1" -o 'jsonpath={.spec.volumeName}|{.spec.storageClassName}{"\n"}')
  [ -z "$volume" ] || { kubectl get persistentvolume "$volume" -o 'jsonpath={.spec.nfs.server}{.spec.csi.volumeAttributes.server}'; return; }
  IFS='|' read -r server provisioner < <(kubectl get storageclass "$class" -o 'jsonpath={.parameters.server}|{.provisioner}{"\n"}')
  [ -z "$server" ] || { echo "$server"; return; }
  local variable='.spec.template.spec.containers[0].env'
  kubectl get deployments --all-namespaces -o "jsonpath={range .items[*]}{${variable}[?(@.name==\"PROVISIONER_NAME\")].value} {${variable}[?(@.name==\"NFS_SERVER\")].value}{\"\\n\"}{end}" |
    awk -v name="$provisioner" '$1 == name && !seen++ { print $2 }'
}

# The kubelet retries a mount forever, and its events may not name the server.
await_mount() {
  local what="claim $namespace/${claims%% *} to be mounted" server
  ! wait_for 15 "$what" pod_runs 2> /dev/null || return 0
  server=$(nfs_server_of "${claims%% *}" 2> /dev/null) || server=''
  if [ -n "$server" ]; then
    what+=" from NFS server $server"
    ! wait_for "$(stall_seconds "$server")" "$what" pod_runs 2> /dev/null || return 0
    # shellcheck disable=SC2016
    timeout 5 bash -c ': > "/dev/tcp/$0/2049"' "${server//[][]/}" 2> /dev/null || { report_stall "$server"; return 1; }
  fi
  wait_for 600 "$what" pod_runs
}

unmount_claims() { kubectl -n "$namespace" delete pod "$pod" --ignore-not-found "$@" > /dev/null; } # OPTION…

place_of() { # VOLUME: the nodes that it is tied to, each with a space after it, then `|` and its folder there
  local nodes='{{if and (eq .operator "In") (eq .key "kubernetes.io/hostname" "metadata.name")}}{{range .values}}{{.}} {{end}}{{end}}'
  kubectl get persistentvolume "$1" -o "go-template={{with .spec.nodeAffinity}}{{range .required.nodeSelectorTerms}}{{range .matchExpressions}}$nodes{{end}}{{range .matchFields}}$nodes{{end}}{{end}}{{end}}|{{with .spec.hostPath}}{{if eq (print .type) \"DirectoryOrCreate\"}}{{.path}}{{end}}{{end}}"
}

ready_nodes() {
  kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.name} {.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}' | awk '$2 == "True" { print $1 }'
}

refuse_faulted() { # VOLUME
  local handle
  handle=$(kubectl get persistentvolume "$1" -o 'jsonpath={.spec.csi.driver} {.spec.csi.volumeHandle}')
  [[ $handle == 'driver.longhorn.io '* ]] || return 0
  [ "$(kubectl -n longhorn-system get volumes.longhorn.io "${handle#* }" --ignore-not-found -o 'jsonpath={.status.robustness}')" != faulted ] ||
    { echo "Longhorn volume ${handle#* } is faulted: it has no healthy replica" >&2; return 1; }
}

create_pod() { # IMAGE NODE
  # A limit of 0 fits a full quota. A LimitRange with a minimum refuses it, and supplies defaults instead.
  pod_manifest "$@" 'requests: {cpu: 0, memory: 0}, limits: {cpu: 0, memory: 0}' | kubectl -n "$namespace" create -f - > /dev/null 2>&1 ||
    pod_manifest "$@" | kubectl -n "$namespace" create -f - > /dev/null
}

mount_claims() {
  local image used volume place wanted=$node
  # A ReadWriteOnce volume can be mounted again only on the same node.
  used=$(users_of "${claims%% *}" | awk '$2 && !seen++ { print $2 }')
  volume=$(kubectl -n "$namespace" get persistentvolumeclaim "${claims%% *}" -o 'jsonpath={.spec.volumeName}')
  if [ -n "$volume" ]; then
    # In a restore, the install may have bound the claim on another node than the old cluster had.
    place=$(place_of "$volume")
    wanted=''
    if [[ $place =~ ^([^ |]+)\ \| ]]; then wanted=${BASH_REMATCH[1]}; fi
    if [[ -n $wanted && $claims != *' '* && ${place#*|} =~ ^(/[A-Za-z0-9._-]+){2,}$ ]]; then
      echo "${used:-$wanted} ${place#*|}"
      return 0
    fi
  fi
  [ -z "$volume" ] || refuse_faulted "$volume"
  wanted=${used:-$wanted}
  if [ -n "$wanted" ] && ! ready_nodes | grep -xF "$wanted" > /dev/null; then
    # Another node can mount shared storage, and NFS whatever its access mode.
    [[ -n $volume && $place == '|' && $(kubectl get persistentvolume "$volume" -o 'jsonpath={.spec.accessModes}{.spec.nfs}') =~ Many|server ]] ||
      { echo "Claim $namespace/${claims%% *} can only be mounted on node $wanted, which is not ready" >&2; return 1; }
    wanted=''
  fi
  # Every node has the sandbox image, also without a registry.
  image=$(containerd config dump 2> /dev/null | sed -nE "s/^ *sandbox(_image)? = ['\"](.+)['\"]$/\2/p" | sed -n 1p) || image=''
  [ -n "$image" ] || image=$(kubeadm config images list --kubernetes-version "$(kubeadm version -o short)" | grep '/pause:')
  unmount_claims --timeout=90s
  create_pod "$image" "$wanted"
  await_mount >&2
  kubectl -n "$namespace" get pod "$pod" -o 'jsonpath={.spec.nodeName} {.metadata.uid}'
}
