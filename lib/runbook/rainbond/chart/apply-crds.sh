#!/bin/bash
# Applies the CRDs of the chart. Those of other groups than rainbond.io are only created where they are missing.
# shellcheck disable=SC2154 # the caller sets `helm`
: "${chart_path?the chart archive}"

separate_documents() {
  awk '/^---/ { delete seen }
/^(apiVersion|kind):/ { if ($1 in seen) { print "---"; delete seen } seen[$1] = 1 }
{ print }'
}
echo 'Applying custom resource definitions'
crds=/var/lib/slipway/helm/crds
rm -rf "$crds"
mkdir -p "$crds/own" "$crds/missing"
# helm joins the chart's files without separators: add those, then write each document to its own file.
"$helm" show crds "$chart_path" | separate_documents | awk -v folder="$crds" '/^---/ { close(file); count++; next } { file = folder "/" (count + 0) ".yaml"; print > file }'
foreign=$(kubectl get customresourcedefinitions -o 'go-template={{range .items}}{{if not (and .metadata.labels (index .metadata.labels "slipway.io/made-for-rainbond"))}}{{.metadata.name}}{{"\n"}}{{end}}{{end}}')
for crd in "$crds"/*.yaml; do
  [ -e "$crd" ] || break
  name=$(sed -nE '/^.*name: *"?([a-z0-9-]+(\.[a-z0-9-]+)+)"?[ }]*$/{s//\1/p;q}' "$crd")
  case $name in
    '') ;;
    *.rainbond.io) mv "$crd" "$crds/own" ;;
    *) if grep -qxF "$name" <<< "$foreign"; then echo "$name already exists and is left unchanged"; else mv "$crd" "$crds/missing"; fi ;;
  esac
done
. lib/runbook/apply-long.sh
if [ -n "$(ls -A "$crds/own")" ]; then
  apply_long -f "$crds/own"
  kubectl wait --for=condition=Established --timeout=60s -f "$crds/own" >/dev/null
fi
if [ -n "$(ls -A "$crds/missing")" ]; then
  kubectl label --local -f "$crds/missing" slipway.io/made-for-rainbond=true -o json | apply_long -f -
  kubectl wait --for=condition=Established --timeout=60s -f "$crds/missing" >/dev/null
fi
