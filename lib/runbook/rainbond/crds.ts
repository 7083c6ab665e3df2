import { applyLong } from '../step';
import { helmFolder } from './helm-program';

/** Marks definitions of others that an install made because they were missing; an uninstall may delete them. */
export const madeLabel = 'slipway.io/made-for-rainbond';

/** awk: a line `---` where a file of the chart begins without one: helm puts them one after the other as they are. */
export const documents = `/^---/ { delete seen }
/^(apiVersion|kind):/ { if ($1 in seen) { print "---"; delete seen } seen[$1] = 1 }
{ print }`;

/** awk: each document into a file of its own in `folder`. */
const apart = '/^---/ { close(file); count++; next } { file = folder "/" (count + 0) ".yaml"; print > file }';

/**
 * bash: the chart's custom resource definitions. helm makes them once and never upgrades them, so that they are applied before it runs.
 * Those of other groups (APISIX, Prometheus operator) may belong to other software on a cluster that was there before: they are only made
 * where they are missing, because an older schema would drop fields of newer objects.
 *
 * @param chart words of bash: the chart for helm
 */
export const applyCrds = (chart: string): string => `echo 'Custom resource definitions'
crds=${helmFolder}/crds
rm -rf "$crds"
mkdir -p "$crds/own" "$crds/missing"
"$helm" show crds ${chart} | awk '${documents}' | awk -v folder="$crds" '${apart}'
foreign=$(kubectl get customresourcedefinitions -o 'go-template={{range .items}}{{if not (and .metadata.labels (index .metadata.labels "${madeLabel}"))}}{{.metadata.name}}{{"\\n"}}{{end}}{{end}}')
for crd in "$crds"/*.yaml; do
  [ -e "$crd" ] || break
  name=$(sed -nE '/^.*name: *"?([a-z0-9-]+(\\.[a-z0-9-]+)+)"?[ }]*$/{s//\\1/p;q}' "$crd")
  case $name in
    '') ;;
    *.rainbond.io) mv "$crd" "$crds/own" ;;
    *) if grep -qxF "$name" <<< "$foreign"; then echo "$name is there already and stays as it is"; else mv "$crd" "$crds/missing"; fi ;;
  esac
done
${applyLong}
if [ -n "$(ls -A "$crds/own")" ]; then
  apply_long -f "$crds/own"
  kubectl wait --for=condition=Established --timeout=60s -f "$crds/own" >/dev/null
fi
if [ -n "$(ls -A "$crds/missing")" ]; then
  kubectl label --local -f "$crds/missing" ${madeLabel}=true -o json | apply_long -f -
  kubectl wait --for=condition=Established --timeout=60s -f "$crds/missing" >/dev/null
fi`;
