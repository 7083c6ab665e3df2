#!/bin/bash
# Functions that reach the members' pods while some hosts are off.
member_pods() { # prints NODE ADDRESS POD for each
  kubectl --request-timeout=20s -n slipway-database get pods -l app=mysql --field-selector status.phase=Running \
    -o 'jsonpath={range .items[*]}{.spec.nodeName} {.status.hostIP} {.metadata.name}{"\n"}{end}'
}
pod_on() { # NODE
  member_pods | awk -v node="$1" '$1 == node { pod = $3 } END { if (pod == "") exit 1; print pod }' || { echo "No MySQL pod is running on $1" >&2; return 1; }
}
in_keeper() { # SECONDS POD COMMAND…
  timeout "$1" kubectl -n slipway-database exec "$2" -c keeper -- "${@:3}" < /dev/null
}
query() { # POD STATEMENTS [SECONDS]
  in_keeper "${3:-15}" "$1" mysql --no-defaults -S /run/mysqld/mysqld.sock -u root -N -e "$2"
}
