#!/bin/bash
# Functions that read the volumes' engines, and whether Longhorn can upgrade them.

longhorn() { kubectl -n longhorn-system "$@"; }
setting() { longhorn get settings.longhorn.io "$1" -o 'jsonpath={.value}'; }
# Prints NAME CLAIM WANTED-IMAGE CURRENT-IMAGE [PROBLEM] for each volume, except a backup's temporary clones.
# A V2 volume has no engine image, so its images are "-".
volume_engines() {
  local seen
  seen=$(longhorn get volumes.longhorn.io -o 'go-template={{range .items}}{{if not .metadata.deletionTimestamp}}
{{- $state := print .status.state}}{{$robustness := print .status.robustness}}{{$v2 := eq (print .spec.dataEngine) "v2"}}
{{- .metadata.name}} {{with .status.kubernetesStatus}}{{or .namespace "-"}}/{{or .pvcName "-"}}{{else}}-/-{{end}}
{{- if $v2}} - -{{else}} {{.spec.image}} {{or .status.currentImage .spec.image}}{{end}}
{{- if eq $robustness "faulted"}} is faulted: restore it or delete its claim
{{- else if eq $state "detached"}}
{{- else if or $v2 (eq (print .spec.dataLocality) "strict-local") (eq (print .spec.frontend) "iscsi")}} cannot be upgraded while attached: stop its application
{{- else if or (ne $state "attached") .status.expansionRequired .spec.migrationNodeID}} is being attached, detached, expanded or migrated
{{- else if ne $robustness "healthy"}} is degraded: wait for its rebuild, or stop its application
{{- end}}{{"\n"}}{{end}}{{end}}') || return 1
  awk 'NF && $1 !~ /^slipway-backup-/' <<< "$seen"
}
report_problems() { # reads lines of volume_engines, and fails if any has a problem
  local name claim problem result=0
  while read -r name claim _ _ problem; do
    [ -z "$problem" ] || { echo "volume $name (claim $claim) $problem"; result=1; }
  done
  return $result
}
release_in() { sed -nE 's/@.*//; s/^(.*:)?v([0-9]+\.[0-9]+\.[0-9]+)[^:/]*$/\2/p'; } # reads images or tags, one per line
