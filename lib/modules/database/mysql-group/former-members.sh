#!/bin/bash
# Nodes that have MySQL's label, but no longer the role in the plan. Their data stay on them.
: "${planned?names of the members}"
: "${label?that a node of MySQL has}"

labelled() { # 1: planned nodes with the label; 0: the others
  local all
  all=$(kubectl get nodes -l "$label" -o name) || return 1
  awk -F/ -v planned=" $planned " -v wanted="$1" 'NF && (index(planned, " " $2 " ") > 0) == wanted { print $2 }' <<< "$all"
}
no_former_members() {
  local former
  former=$(labelled 0) || return 1
  [ -z "$former" ] || { echo "MySQL is still running on ${former//$'\n'/, }"; return 1; }
}
refuse_second_group() {
  [ -n "$(labelled 1)" ] || no_former_members >&2 ||
    { echo 'None of the planned MySQL hosts is a member, so they would form a second, empty group. Replace one host at a time' >&2; return 1; }
}
planned_are_ready() {
  local ready node
  ready=$(kubectl -n slipway-database get pods -l app=mysql -o 'jsonpath={range .items[*]} {.spec.nodeName}={.status.conditions[?(@.type=="Ready")].status} {end}') || return 1
  for node in $planned; do [[ $ready == *" $node=True "* ]] || { echo "$node has not joined the MySQL group"; return 1; }; done
}
