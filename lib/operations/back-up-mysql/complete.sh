#!/bin/bash
# Half-loaded data must not become the newest backup, which a restore offers first.
annotations=$(kubectl get namespace slipway-database -o 'jsonpath={.metadata.annotations}') || exit 1
case $annotations in
  *slipway.io/restoring*) echo 'A MySQL restore is unfinished, so the data is incomplete and no backup was created. Retry the restore, or start another one' >&2; exit 1 ;;
  *slipway.io/migrating*) echo 'The migration from the built-in MySQL is unfinished, so no backup was created. Retry the install' >&2; exit 1 ;;
esac
