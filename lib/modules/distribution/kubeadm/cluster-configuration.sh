#!/bin/bash
# Edits the ClusterConfiguration from which kubeadm makes every control plane that joins or is upgraded. The filters read and print it as kubeadm formats it.

with_item() { # COMPONENT LIST LINES
  item=$3 awk -v section="$1" -v list="$2" '
    function add(head) { if (head) print "  " list ":"; print ENVIRON["item"]; added = 1 }
    /^[^ ]/ { if (inside && !added) add(1); inside = index($0, section ":") == 1; if (inside) $0 = section ":" }
    { print }
    inside && $0 == "  " list ":" { add(0) }
    END { if (!added) { if (!inside) print section ":"; add(1) } }'
}
with_argument() { # COMPONENT NAME VALUE: an existing flag keeps its value, unless it is repeatable
  local text value=$3 wanted="- name: $2 "
  text=$(cat)
  case $2 in feature-gates | runtime-config) wanted="- name: $2 value: $3 " ;; esac
  [[ $value == *[!0-9]* ]] || value="\"$value\""
  case $(sed -n "/^$1:/,/^[^ ]/p" <<< "$text" | tr -s ' \n' ' ') in
    *"$wanted"*) printf '%s\n' "$text" ;;
    *) with_item "$1" extraArgs "  - name: $2"$'\n'"    value: $value" <<< "$text" ;;
  esac
}
without_argument() { # NAME VALUE, of the API server
  sed "/^apiServer:/,/^[^ ]/{/^  - name: $1\$/{N;\\|\\n    value: $2\$|d;};}"
}
with_volume() { # NAME PATH READ-ONLY, of the API server
  local text
  text=$(cat)
  if grep -qx "    mountPath: $2/\\?" <<< "$(sed -n '/^apiServer:/,/^[^ ]/p' <<< "$text")"; then printf '%s\n' "$text"; return; fi
  with_item apiServer extraVolumes "$(printf '  - hostPath: %s\n    mountPath: %s\n    name: %s\n    pathType: DirectoryOrCreate\n    readOnly: %s' "$2" "$2" "$1" "$3")" <<< "$text"
}
edit_cluster_configuration() { # EDITS: one filter with its arguments on each line
  local now new edit
  now=$(kubectl -n kube-system get configmap kubeadm-config -o 'go-template={{.data.ClusterConfiguration}}')
  new=$now
  while read -r -a edit; do
    [ "${#edit[@]}" = 0 ] || new=$("${edit[@]}" <<< "$new")
  done <<< "$1"
  [ "$new" != "$now" ] || return 0
  kubectl -n kube-system create configmap kubeadm-config --from-literal=ClusterConfiguration="$new"$'\n' --dry-run=client -o yaml |
    kubectl apply --server-side --force-conflicts -f - > /dev/null
  echo 'Updated the flags in ConfigMap kubeadm-config'
}
