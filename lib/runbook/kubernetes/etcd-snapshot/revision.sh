#!/bin/bash
# Prints etcd's revision. The snapshot is taken later, so it includes this revision.
. lib/runbook/kubernetes/etcd-snapshot/member.sh

member=$(member_to_ask) || exit 1
etcd_ask "$member" maintenance/status '{}' | grep -o '"revision":"[0-9]*"' | head -n 1 | cut -d'"' -f4
