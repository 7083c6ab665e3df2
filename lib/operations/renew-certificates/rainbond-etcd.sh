#!/bin/bash
# Rainbond 5.17 on Kubernetes' etcd has a copy of the API server's client certificate, which expires on the same day.
: "${namespace?of Rainbond}"
: "${secret?that has the copy}"
: "${pki?where this host has certificates}"
. lib/runbook/wait-for.sh

kubectl -n "$namespace" create secret generic "$secret" --from-file=ca-file=$pki/etcd/ca.crt --from-file=cert-file=$pki/apiserver-etcd-client.crt \
  --from-file=key-file=$pki/apiserver-etcd-client.key --dry-run=client -o yaml | kubectl apply --server-side --force-conflicts -f -
users() {
  kubectl -n "$namespace" get pods -o 'go-template={{range .items}}{{$name := .metadata.name}}{{range .spec.volumes}}{{if .secret}}{{$name}} {{.secret.secretName}}{{"\n"}}{{end}}{{end}}{{end}}' |
    awk -v secret="$secret" '$2 == secret { print $1 }'
}
ready() {
  local not
  not=$(kubectl -n "$namespace" get pods -o 'go-template={{range .items}}{{$name := .metadata.name}}{{range .status.conditions}}{{if and (eq .type "Ready") (ne .status "True") (ne .reason "PodCompleted")}}{{$name}} {{end}}{{end}}{{end}}') || return 1
  [ -z "$not" ] || { echo "not ready: $not"; return 1; }
}
# Assigned first: in the head of a loop, a failed query would read as "no pods" and leave them with the old certificate.
pods=$(users)
# One at a time, so that components with several replicas stay available.
for pod in $pods; do
  kubectl -n "$namespace" delete pod "$pod" --ignore-not-found
  wait_for 180 'the Rainbond pods' ready
done
