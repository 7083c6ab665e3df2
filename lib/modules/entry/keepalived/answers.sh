#!/bin/bash
# `answers ADDRESS` succeeds if the address responds to ping, or accepts or refuses a connection. Minimal systems lack ping, and some hosts
# drop ICMP.
answers() {
  local port said
  if command -v ping >/dev/null && ping -c 1 -W 1 "$1" >/dev/null 2>&1; then return 0; fi
  for port in 6443 80 22; do
    said=$(timeout 1 bash -c ': < "/dev/tcp/$0/$1"' "$1" "$port" 2>&1) && return 0
    case $said in *'Connection refused'*) return 0 ;; esac
  done
  return 1
}
