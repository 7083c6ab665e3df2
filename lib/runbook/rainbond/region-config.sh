#!/bin/bash
# Functions that read the ConfigMap region-config.
: "${region_texts?its text keys, separated by spaces}"
: "${region_certificates?its binary keys}"

region_text() { kubectl -n rbd-system get configmap region-config -o "go-template={{with .data}}{{with index . \"$1\"}}{{.}}{{end}}{{end}}"; }
region_file() { kubectl -n rbd-system get configmap region-config -o "go-template={{with .binaryData}}{{with index . \"$1\"}}{{.}}{{end}}{{end}}" | base64 -d; }
region_complete() {
  local name
  kubectl -n rbd-system get configmap region-config -o name >/dev/null 2>&1 || { echo 'ConfigMap rbd-system/region-config not found'; return 1; }
  for name in $region_texts; do [ -n "$(region_text "$name")" ] || { echo "region-config has no $name"; return 1; }; done
  for name in $region_certificates; do
    case $(region_file "$name" | head -c 11) in -----BEGIN*) ;; *) echo "region-config has no $name"; return 1 ;; esac
  done
}
