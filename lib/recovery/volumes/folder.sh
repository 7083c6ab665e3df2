#!/bin/bash
# What tar archives and restic snapshots of a volume have in common.

volume_tar() { # OPTION…
  tar --numeric-owner --acls --xattrs --xattrs-include='*' --xattrs-exclude='security.selinux' --xattrs-exclude='system.nfs4_acl' "$@"
}

empty_folder() { # FOLDER
  find "${1:?}/" -mindepth 1 -maxdepth 1 ! -name lost+found -exec rm -rf --one-file-system -- {} + || return 1
  # The original volume had no lost+found, and applications such as Kafka fail on it. rmdir preserves recovered files.
  rmdir "$1/lost+found" 2> /dev/null || true
}
