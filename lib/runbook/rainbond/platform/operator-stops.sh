#!/bin/bash
# `operator_stops` scales the Rainbond operator to zero; `operator_stays` scales it back. The caller defines `wait_for`.
: "${operator_replicas?replicas of the operator}"

operator_was=
operator_pods() { # prints their names, including terminating pods
  kubectl -n rbd-system get pods -o 'go-template={{range .items}}{{.metadata.name}}{{"\n"}}{{end}}' | awk '/^rainbond-operator-/'
}
operator_stopped() {
  local left
  left=$(operator_pods) || return 1
  [ -z "$left" ] || { echo "$left is terminating"; return 1; }
}
operator_stops() {
  kubectl -n rbd-system get deployment rainbond-operator -o name >/dev/null 2>&1 || return 0
  operator_was=there
  echo 'Stopping the operator until the chart is applied: it reads new values at startup'
  kubectl -n rbd-system scale deployment rainbond-operator --replicas=0
  wait_for 120 'the operator to stop' operator_stopped || true
}
operator_stays() { [ -z "$operator_was" ] || kubectl -n rbd-system scale deployment rainbond-operator --replicas="$operator_replicas" || true; }
