#!/bin/bash
# `answers` prints a line for each sign of life from another host, and `require_silence` fails on any.
: "${node?name of that host}"
: "${node_address?its address in the cluster}"
: "${endpoints?ADDRESS/PORT to connect to, separated by blanks}"

probe_port() {
  local error
  # shellcheck disable=SC2016
  if error=$(LC_ALL=C timeout 4 bash -c ': < "/dev/tcp/$1"' connect "$1" 2>&1) || [[ $error == *'Connection refused'* ]]; then
    echo "${1%/*}:${1##*/}"
  fi
}
answers() {
  local endpoint
  command -v timeout > /dev/null || { echo 'The timeout command is missing: install coreutils' >&2; return 1; }
  for endpoint in $endpoints; do probe_port "$endpoint" & done
  if ping -c 1 -w 3 "$node_address" > /dev/null 2>&1; then echo ping; fi
  wait
}
require_silence() {
  local found
  found=$(answers) || return 1
  [ -z "$found" ] || { echo "$node is still running: it answers this host (${found//$'\n'/, }). Power it off, then start the operation again" >&2; return 1; }
  echo "$node does not answer this host"
}
