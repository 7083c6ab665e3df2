#!/bin/bash
# Spreads CoreDNS across nodes. Its pods are scheduled while only the first node exists, which makes that host a single point of failure.
. lib/runbook/wait-for.sh

dns_pods() { # NAME NODE READY of those that aren't terminating
  kubectl -n kube-system get pods -l k8s-app=kube-dns -o 'go-template={{range .items}}{{if not .metadata.deletionTimestamp}}{{.metadata.name}} {{or .spec.nodeName "-"}} {{range .status.conditions}}{{if eq .type "Ready"}}{{.status}}{{end}}{{end}}{{"\n"}}{{end}}{{end}}'
}
dns_ready() {
  local pods
  pods=$(dns_pods) || return 1
  [ -n "$pods" ] && ! grep -qv ' True$' <<< "$pods" || { echo 'a CoreDNS pod is not Ready'; return 1; }
}
dns_spread() { # also succeeds if there is only one replica or one schedulable node
  local pods open
  pods=$(dns_pods) || return 1
  awk '$3 == "True" && !seen[$2]++ { nodes++ } END { exit !(nodes > 1 || (nodes == 1 && NR == 1)) }' <<< "$pods" && return 0
  open=$(kubectl get nodes --field-selector spec.unschedulable=false -o name) || return 1
  [[ $open != *$'\n'* ]] || { echo "CoreDNS is Ready on one node at most: ${pods//$'\n'/, }"; return 1; }
}
second_node() {
  local nodes
  nodes=$(kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.taints[*].key}{"\n"}{end}') || return 1
  [ "$(grep -vc ' node\.kubernetes\.io/not-ready' <<< "$nodes")" -gt 1 ] || { echo 'only one node is Ready'; return 1; }
}
delete_dns_pod() { # A failed request may have taken effect, so a retry must not delete the last Ready pod.
  local pods
  pods=$(dns_pods) || return 1
  [ "$(grep -c ' True$' <<< "$pods")" -lt 2 ] || kubectl -n kube-system delete pod "${pods%% *}" --ignore-not-found --wait=false
}
spread_dns() { # kubeadm's anti-affinity sends the new pod elsewhere. The API can pause while an etcd member joins.
  for _ in 1 2 3; do
    wait_for 300 'CoreDNS' dns_ready
    ! dns_spread || return 0
    wait_for 300 'a second node' second_node
    wait_for 60 'the deletion of a CoreDNS pod' delete_dns_pod
    sleep 1
  done
  wait_for 150 'CoreDNS on two nodes' dns_spread
}
