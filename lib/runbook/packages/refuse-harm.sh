#!/bin/bash
# `refuse_harm PACKAGE…` fails unless installing them would only add and upgrade packages. It follows apt.sh or dnf.sh.

# Exit status for failures that a retry can't fix.
refused=3
refuse_harm() {
  local harm
  harm=$(half_installed | sed 's/^/unconfigured /'; package_changes "$@" | grep -vE '^(add |upgrade |$)') || true
  [ -n "$harm" ] || return 0
  printf '%s\n' "$* can't be installed safely. No package was changed. Run preflight for the fix. The simulation found:" "$harm" >&2
  grep -qE '^(remove|downgrade|held|newer|sshd|unconfigured) ' <<< "$harm" || return 1
  return $refused
}
