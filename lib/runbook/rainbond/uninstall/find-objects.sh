#!/bin/bash
# Functions that print Rainbond's objects in the cluster, one a line: kinds of the group rainbond.io, APISIX kinds that an install created,
# cluster-wide objects of its Helm release or its operator, and webhooks that lead into its namespace.

found_crds() {
  kubectl get customresourcedefinitions -o name | { grep '\.rainbond\.io$' || true; } && found_apisix
}
found_apisix() { # APISIX CRDs that an install created, unless another APISIX now uses them
  local users
  users=$(kubectl get pods --all-namespaces -o 'go-template={{range .items}}{{$n := .metadata.namespace}}{{range .spec.containers}}{{$n}} {{.image}}{{"\n"}}{{end}}{{end}}' | { grep apisix || true; } | { grep -v '^rbd-system ' || true; }) || return 1
  [ -z "$users" ] || return 0
  kubectl get customresourcedefinitions -o 'go-template={{range .items}}{{if and .metadata.labels (index .metadata.labels "slipway.io/made-for-rainbond")}}{{.metadata.name}}{{"\n"}}{{end}}{{end}}' |
    { grep '\.apisix\.apache\.org$' || true; } | sed 's|^|customresourcedefinition.apiextensions.k8s.io/|'
}
found_released() { # cluster-scoped objects of the Helm release
  local kind
  for kind in clusterrolebinding clusterrole priorityclass; do
    kubectl get "$kind" -o 'go-template={{range .items}}{{$n := .metadata.name}}{{with .metadata.annotations}}{{if and (eq (printf "%s" (index . "meta.helm.sh/release-name")) "rainbond") (eq (printf "%s" (index . "meta.helm.sh/release-namespace")) "rbd-system")}}{{$n}}{{"\n"}}{{end}}{{end}}{{end}}' |
      sed "s|^|$kind/|" || return 1
  done
}
found_classes() { # StorageClasses of the operator and rbd-worker; an unrelated local-path class lacks the label
  kubectl get storageclasses -o 'go-template={{range .items}}{{.metadata.name}} {{.provisioner}}{{with .metadata.labels}} {{.accessModes}}{{end}}{{"\n"}}{{end}}' |
    awk '$2 ~ /^rainbond[.]io[/]/ || $1 ~ /^rainbonds[ls]sc$/ || $0 == "local-path rancher.io/local-path rwo" { print "storageclass/" $1 }'
}
found_local_path() { # RBAC objects of the operator's local-path-provisioner
  local bound
  bound=$(kubectl get clusterrolebinding local-path-provisioner-bind --ignore-not-found -o 'go-template={{range .subjects}}{{.namespace}}{{end}}') || return 1
  [ "$bound" != rbd-system ] || printf '%s\n' clusterrole/local-path-provisioner-role clusterrolebinding/local-path-provisioner-bind
}
found_policies() { # older clusters don't serve these kinds
  local name
  for name in application-volumes build-settings; do
    kubectl get mutatingadmissionpolicies,mutatingadmissionpolicybindings -l "slipway.io/$name" -o name 2> /dev/null || true
  done
}
found_cluster_wide() { found_released && found_policies && found_classes && found_local_path; }
found_webhooks() { # webhooks served from Rainbond's namespace, which would reject requests after its deletion
  local kind
  for kind in validatingwebhookconfiguration mutatingwebhookconfiguration; do
    kubectl get "$kind" -o 'go-template={{range .items}}{{$n := .metadata.name}}{{range .webhooks}}{{with .clientConfig.service}}{{if eq .namespace "rbd-system"}}{{$n}}{{"\n"}}{{end}}{{end}}{{end}}{{end}}' | sort -u |
      sed "s|^|$kind/|" || return 1
  done
  kubectl get apiservices -o 'go-template={{range .items}}{{$n := .metadata.name}}{{with .spec.service}}{{if eq .namespace "rbd-system"}}{{$n}}{{"\n"}}{{end}}{{end}}{{end}}' | sed 's|^|apiservice/|'
}
found_namespace() { kubectl get namespace rbd-system --ignore-not-found -o name; }
found_marks() { # node key, for annotations and labels alike
  kubectl get nodes -o 'go-template={{range .items}}{{$n := .metadata.name}}{{range $k, $v := .metadata.annotations}}annotate {{$n}} {{$k}}{{"\n"}}{{end}}{{range $k, $v := .metadata.labels}}label {{$n}} {{$k}}{{"\n"}}{{end}}{{end}}' |
    { grep ' rainbond\.io/' || true; }
}
found_dns() { kubectl -n kube-system get configmap coredns --ignore-not-found -o 'jsonpath={.data.Corefile}' | { grep '^# slipway: ' || true; }; }
found_all() {
  found_namespace && found_crds && found_cluster_wide && found_webhooks && found_marks && found_dns
}
