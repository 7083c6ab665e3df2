#!/bin/bash
# Prints the current SELinux mode (1, 0 or absent), the mode at the next boot, and file labels.
: "${paths?what has a label, with blanks between}"

if [ -r /sys/fs/selinux/enforce ]; then
  read -r enforce < /sys/fs/selinux/enforce || [ -n "$enforce" ] && echo "enforce $enforce"
  grep -oE '(^| )enforcing=[01]' /proc/cmdline | sed -n '$s/^ */parameter /p'
  # shellcheck disable=SC2086 # several paths
  stat -c 'label %C %n' $paths
else
  echo 'enforce absent'
fi
if [ -r /etc/selinux/config ]; then
  while IFS= read -r line || [ -n "$line" ]; do case $line in SELINUX=*) printf '%s\n' "$line" ;; esac; done < /etc/selinux/config
fi
