#!/bin/bash
# Functions that read the ConfigMap region-config.
: "${region_texts?its text keys, separated by spaces}"
: "${region_certificates?its binary keys}"

# Reads all keys with one kubectl call, for `region_text` and `region_file`.
load_region_config() {
  region_config=$(kubectl -n rbd-system get configmap region-config -o 'go-template={{range $key, $value := .data}}text:{{$key}} {{$value}}{{"\n"}}{{end}}{{range $key, $value := .binaryData}}file:{{$key}} {{$value}}{{"\n"}}{{end}}') ||
    { echo 'ConfigMap rbd-system/region-config not found'; return 1; }
}
# A here-string could write the private key to a temporary file.
region_value() { printf '%s\n' "$region_config" | sed -n "s/^$1 //p"; }
region_text() { region_value "text:$1"; }
region_file() { region_value "file:$1" | base64 -d; }
region_complete() {
  local name
  load_region_config 2>/dev/null || return 1
  for name in $region_texts; do [ -n "$(region_text "$name")" ] || { echo "region-config has no $name"; return 1; }; done
  for name in $region_certificates; do
    case $(region_file "$name" | head -c 11) in -----BEGIN*) ;; *) echo "region-config has no $name"; return 1 ;; esac
  done
}
