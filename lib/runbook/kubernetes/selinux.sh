#!/bin/bash
# SELinux's mode, now and at boot. libselinux ignores the value's case, blanks before it and anything after it, so these do too.

selinux_enforces() { grep -qs 1 /sys/fs/selinux/enforce; }
selinux_enforces_at_boot() { grep -qsiE '^SELINUX=[[:space:]]*enforcing' /etc/selinux/config; }
# OLD NEW [ARGUMENT OF SED…]
replace_selinux_mode() { sed -E "s/^(SELINUX=[[:space:]]*)$1/\1$2/I" "${@:3}"; }
selinux_permissive() { if selinux_enforces || selinux_enforces_at_boot; then echo 'SELinux is enforcing'; return 1; fi; }
