#!/bin/bash
# Streams a MySQL backup, followed by its SHA-256 (32 bytes). It contains password hashes and Rainbond's data, so it is never written to
# this host's disk.
: "${dump?what runs beside a member and prints it}"
. lib/operations/back-up-mysql/member.sh

member=$(member_to_copy) || exit 1
kubectl -n slipway-database exec "$member" -c keeper -- bash -c "$dump"
