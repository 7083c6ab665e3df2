#!/bin/bash
# `experimental_arguments` lists the experimental etcd flags in the ClusterConfiguration on stdin. etcd 3.7 renamed them, and fails to start
# with the old names.

experimental_arguments() {
  awk '/^[^ ]/ { etcd = /^etcd:/ } etcd && /name: "?experimental-/ { gsub(/"/, "", $NF); print $NF }' | paste -sd' '
}
