#!/bin/bash
# Prints `held PID PROGRAM FILE` for each active package manager. fcntl(2) locks are matched by device and inode. On Btrfs, stat reports a
# different device, so the program name is used.
. lib/hosts/readings.sh

declare -A paths devices
name_of() { comm='?'; { IFS= read -r comm < "/proc/$1/comm"; } 2> /dev/null; }
places='' files=()
for path in /var/lib/dpkg/lock-frontend /var/lib/dpkg/lock /var/lib/apt/lists/lock /var/cache/apt/archives/lock \
  /var/lib/rpm/.rpm.lock /usr/lib/sysimage/rpm/.rpm.lock; do [ ! -e "$path" ] || files+=("$path"); done
# Skip stat if there are no locks.
if [ ${#files[@]} -gt 0 ] && read -r _ < /proc/locks; then places=$(stat -c '%i %d %n' "${files[@]}" 2> /dev/null); fi
while read -r inode device path; do
  [ -n "$path" ] || continue
  paths[$inode]=$path
  printf -v "devices[$inode]" '%02x:%02x' $(((device >> 8) & 0xfff)) $(((device & 0xff) | ((device >> 12) & 0xfff00)))
done <<< "$places"
while read -r _ _ _ _ pid place _ _; do
  inode=${place##*:}
  [ -n "$inode" ] && [ -n "${paths[$inode]-}" ] || continue
  name_of "$pid"
  case $comm in
    apt* | dpkg* | unattended-upgr* | dnf* | yum* | rpm* | packagekitd) ;;
    *) [ "${place%:*}" = "${devices[$inode]}" ] || continue ;;
  esac
  echo "held $pid $comm ${paths[$inode]}"
done < /proc/locks
# A PID file can be stale if its process was killed.
for path in /var/run/yum.pid /var/lib/dnf/rpmdb_lock.pid /var/cache/dnf/{metadata,download}_lock.pid; do
  pid=
  { IFS= read -r pid < "$path"; } 2> /dev/null
  [[ $pid =~ ^[0-9]+$ ]] && [ -e "/proc/$pid" ] || continue
  name_of "$pid"
  case $comm in dnf* | yum* | python* | packagekitd | microdnf) echo "held $pid $comm $path" ;; esac
done
see_processes
while read -r pid comm; do
  case $comm in
    # Ignore Ubuntu's shutdown helper, which always runs.
    unattended-upgr) grep -qsz -e '^--wait-for-signal$' "/proc/$pid/cmdline" || echo "held $pid $comm -" ;;
    dnf-automatic | yum-cron) echo "held $pid $comm -" ;;
  esac
done <<< "$processes"
[ ! -r /proc/locks ] || echo 'looked'
echo end
