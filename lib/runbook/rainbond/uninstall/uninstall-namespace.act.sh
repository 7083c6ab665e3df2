#!/bin/bash
# Deletes Rainbond's namespace and CRDs, and waits until they are gone.

. lib/runbook/rainbond/uninstall/find-objects.sh
. lib/runbook/wait-for.sh
kubectl delete namespace rbd-system --ignore-not-found --wait=false
found_crds | xargs -r kubectl delete --ignore-not-found --wait=false
gone() {
  local left
  left=$(found_namespace && found_crds) || return 1
  [ -n "$left" ] || return 0
  printf '%s\n' "$left"
  # The namespace's conditions explain what blocks its deletion.
  kubectl get namespace rbd-system --ignore-not-found -o 'go-template={{range .status.conditions}}{{if eq .status "True"}}{{.message}} {{end}}{{end}}'
  return 1
}
wait_for 300 'namespace rbd-system to be deleted' gone
