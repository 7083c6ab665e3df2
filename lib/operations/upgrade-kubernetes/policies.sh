#!/bin/bash
# `rewrite_policies` annotates Slipway's admission policies and bindings with the new minor, and `policies_rewritten` checks that.
: "${api_version?of MutatingAdmissionPolicy in the new minor}"
: "${minor?such as 1.36}"

outdated_policies() { # RESOURCE/NAME
  local resource
  for resource in mutatingadmissionpolic{ies,ybindings}."$api_version".admissionregistration.k8s.io; do
    kubectl get "$resource" -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.annotations.slipway\.io/kubernetes}{"\n"}{end}' |
      awk -v resource="$resource" -v minor="$minor" '/^slipway-/ && $2 != minor { print resource "/" $1 }' || return 1
  done
}
rewrite_policies() { outdated_policies | xargs -r -I {} kubectl annotate --overwrite {} "slipway.io/kubernetes=$minor"; }
policies_rewritten() {
  local outdated
  outdated=$(outdated_policies) || return 1
  [ -z "$outdated" ] || { echo "Not yet rewritten for Kubernetes $minor: $outdated"; return 1; }
}
