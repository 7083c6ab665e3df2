#!/bin/bash
# `install_tools` installs the packages of missing programs, if a simulation shows that this harms nothing. It follows apt.sh or dnf.sh.
# Every failure is explicit, because the clock's step calls it in a condition.
: "${uploads?a line for each package file, or empty for the repositories of the host}"
: "${signing_key?that RPM packages are checked with, or empty}"
: "${unfinished?file that exists from the first change until the package database is consistent again}"
: "${failed_mark?file that makes the next preflight bring the packages, or empty}"
. lib/runbook/packages/missing.sh
. lib/runbook/packages/refuse-harm.sh

repository=/var/lib/slipway/packages
sshd_starts() { ! command -v sshd > /dev/null || sshd -t; }

install_missing() {
  local sshd_started=no
  [ -n "$uploads" ] || refresh_lists || return 1
  wait_for_others
  if [ -e "$unfinished" ]; then
    echo 'Finishing the interrupted install'
    finish_interrupted || return $refused
    rm "$unfinished"
  fi
  find_missing
  [ ${#missing[@]} -gt 0 ] || { echo 'All required packages are installed'; return 0; }
  echo "Installing ${missing[*]}"
  refuse_harm "${missing[@]}" || return
  ! sshd_starts 2> /dev/null || sshd_started=yes
  touch "$unfinished"
  if ! install_packages "${missing[@]}"; then
    [ -n "$(half_installed)" ] || { rm "$unfinished"; return 1; }
    echo "These packages are left unconfigured: $(half_installed | xargs). Fix the error above, then retry" >&2
    return $refused
  fi
  [ $sshd_started = no ] || sshd_starts || { echo 'sshd no longer starts. Upgrade OpenSSH from a session that is still open, or from the host console' >&2; return $refused; }
  rm "$unfinished"
}
# Twice, because a timer of the package manager may hold the lists, and mirrors change.
from_own_repositories() {
  local status=0
  install_missing || status=$?
  if [ $status = 1 ]; then sleep 20; status=0; install_missing || status=$?; fi
  if [ $status = 0 ]; then rm -f "$failed_mark"; fi
  [ $status = 1 ] || return $status
  touch "$failed_mark"
  echo "Could not install from this host's repositories: ${missing[*]}" >&2
  echo 'Fix the repositories and retry, or run preflight again and start a new install so that Slipway supplies the packages.' >&2
  return 1
}
install_tools() {
  find_missing
  [ ${#missing[@]} -gt 0 ] || [ -e "$unfinished" ] || { echo 'All required packages are installed'; return 0; }
  mkdir -p $repository
  # Two steps may install on one host at the same time. Daemons that a package starts must not inherit the lock.
  exec 9> $repository/lock
  flock 9
  [ -z "$uploads" ] || use_uploads $repository "$signing_key" <<< "$uploads" || return 1
  if [ -n "$failed_mark" ]; then from_own_repositories 9>&-; else install_missing 9>&-; fi
}
