#!/bin/bash
# Stops and starts the workloads that use a claim.
. lib/operations/restore-mysql/workload.sh
. lib/runbook/wait-for.sh

workloads_of() { # NAMESPACE CLAIM: also those that are stopped
  # shellcheck disable=SC2016
  kubectl -n "$1" get deployments,statefulsets,daemonsets \
    -o 'go-template={{range .items}}{{$kind := .kind}}{{$name := .metadata.name}}{{range .spec.template.spec.volumes}}{{with .persistentVolumeClaim}}{{$kind}}/{{$name}} {{.claimName}}{{"\n"}}{{end}}{{end}}{{range .spec.volumeClaimTemplates}}{{$kind}}/{{$name}} {{.metadata.name}}-{{$name}}-{{"\n"}}{{end}}{{end}}' |
    awk -v claim="$2" 'BEGIN { set = claim; sub(/[0-9]+$/, "", set) } $2 == claim || ($2 ~ /-$/ && $2 == set) { print tolower($1) }'
}

for_workloads() { # FUNCTION NAMESPACE WORKLOAD…: all at once, because each takes several calls of kubectl
  local workload jobs='' job status=0
  for workload in "${@:3}"; do "$1" "$2" "$workload" & jobs+=" $!"; done
  for job in $jobs; do wait "$job" || status=1; done
  return $status
}

stop_workloads() { # NAMESPACE WORKLOAD…
  local workload policy
  for workload in "${@:2}"; do
    policy=$(kubectl -n "$1" get "$workload" -o 'jsonpath={.spec.persistentVolumeClaimRetentionPolicy.whenScaled}')
    [ "$policy" != Delete ] || { echo "Stopping $workload would delete its claims. Set its persistentVolumeClaimRetentionPolicy.whenScaled to Retain, then retry" >&2; return 1; }
  done
  for_workloads halt "$@"
  for workload in "${@:2}"; do wait_for 300 "${workload#*/} to stop" halted "$1" "$workload"; done
}
