#!/bin/bash
# Installs Longhorn and checks its state through kubectl.
. lib/runbook/last-warning.sh
without_replaced() { # filters the upstream manifest on stdin, removing the two ConfigMaps that Slipway generates
  awk 'function end() {
      if (text !~ /\n  name: longhorn-(default-setting|storageclass)\n/) printf "%s---\n", text
      text = ""
    }
    /^---$/ { end(); next }
    { text = text $0 "\n" }
    END { end() }'
}
longhorn_runs() {
  local name seen ready updated of
  # The CSI plugin is deployed only after the manager runs.
  for name in longhorn-manager longhorn-csi-plugin; do
    seen=$(kubectl -n longhorn-system get daemonset "$name" --ignore-not-found -o 'jsonpath={.status.numberReady} {.status.desiredNumberScheduled} {.status.updatedNumberScheduled}') || return 1
    # Kubernetes omits the number of updated pods while it is 0, so it comes last.
    read -r ready of updated <<< "$seen"
    [ "${of:-0}" != 0 ] && [ "$ready $updated" = "$of $of" ] || {
      [ "${ready:-0}" -le "${updated:-0}" ] || ready=$updated
      echo "$name is ready on ${ready:-0} of ${of:-0} nodes $(last_warning longhorn-system)"
      return 1
    }
  done
  seen=$(disks) || return 1
  ! grep -v '^[^ ]* [^ ]* True ' <<< "$seen" | grep . || return 1
  seen=$(kubectl -n longhorn-system get nodes.longhorn.io -o 'jsonpath={range .items[*].status.diskStatus.*.conditions[?(@.type=="Schedulable")]}{.status} {.message}{"\n"}{end}') || return 1
  grep -q '^True' <<< "$seen" || { echo "no Longhorn disk is schedulable: ${seen:-no disks are registered yet}"; return 1; }
}
has_trim() {
  [ -n "$(kubectl -n longhorn-system get recurringjobs.longhorn.io slipway-trim --ignore-not-found -o name)" ] || { echo 'the trim job is missing'; return 1; }
}
disks() { # prints NODE DISK READY REASON MESSAGE for each disk of a current node
  kubectl -n longhorn-system get nodes.longhorn.io -o 'go-template={{range .items}}{{$node := .metadata.name}}{{$gone := false}}
{{- range .status.conditions}}{{if and (eq .type "Ready") (eq (print .reason) "KubernetesNodeGone")}}{{$gone = true}}{{end}}{{end}}
{{- if not $gone}}{{range $disk, $is := .status.diskStatus}}{{range $is.conditions}}{{if eq .type "Ready"}}{{$node}} {{$disk}} {{.status}} {{or .reason "-"}} {{.message}}{{"\n"}}{{end}}{{end}}{{end}}{{end}}{{end}}'
}
