#!/bin/bash
# Verifies the entire backup before any service is stopped.
: "${end?the last line of the statements}"
. lib/operations/restore-mysql/opened.sh

last=$(opened | gzip -dc | tail -n 1) || true
[ "$last" = "$end" ] || { echo 'Could not read the complete backup on this host. Choose another backup. Nothing has been stopped' >&2; exit 1; }
. lib/modules/database/mysql.sh
member=$(primary) || { echo 'No MySQL server accepts writes: recover or switch MySQL on the cluster page first. Nothing has been stopped' >&2; exit 1; }
echo "The backup will be loaded into the MySQL primary on $(kubectl -n slipway-database get pod "$member" -o 'jsonpath={.spec.nodeName}')"
