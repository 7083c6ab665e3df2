#!/bin/bash
# Loads the backup into the primary, which replicates it to the other members.
: "${id?of the backup}"
: "${statements?what runs beside the member}"
. lib/operations/restore-mysql/opened.sh
. lib/modules/database/mysql.sh
. lib/runbook/wait-for.sh

wait_for 60 'a writable MySQL primary' primary
member=$(primary)
# Mark the data as partly restored, so that a repeated restore doesn't back it up.
kubectl annotate --overwrite namespace slipway-database "slipway.io/restoring=$id"
opened | kubectl -n slipway-database exec -i "$member" -c keeper -- bash -c "$statements"
