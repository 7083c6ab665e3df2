#!/bin/bash
# `open_files_drop_in` prints containerd's limit as a systemd drop-in. It stays within fs.nr_open: systemd can't start a service that asks for more.
: "${open_files?soft and hard limit of containers}"

nr_open=$(cat /proc/sys/fs/nr_open)
open_files_drop_in() { printf '[Service]\nLimitNOFILE=%s\n' $((nr_open < open_files ? nr_open : open_files)); }
