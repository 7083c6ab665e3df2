#!/bin/sh
# Runs in an init container, with BusyBox. Makes each new volume an empty folder that anyone can write to.
# Arguments: FOLDER:USER for each volume. USER is the application's user ID, or 0 if its pod names none.
# It always succeeds, because the application may work even if this doesn't, as on an export with root_squash.

for volume; do
  folder=${volume%:*} user=${volume##*:}
  # An error counts as content, so that an unreadable volume isn't changed.
  [ -z "$(find "$folder" -mindepth 1 -maxdepth 1 ! -name lost+found 2>&1 | head -n 1)" ] || continue
  # rmdir fails if fsck has recovered files.
  [ ! -e "$folder/lost+found" ] || rmdir "$folder/lost+found" || continue
  # These come from provisioners and fsGroup. Any other owner or mode is the application's choice.
  case $(stat -c %u:%a "$folder") in
    0:755 | 0:777 | 0:2775 | 0:2777)
      # PostgreSQL's initdb must also own its folder.
      chmod a+rwx "$folder" && chown "$user" "$folder" && echo "Prepared the empty volume ${folder##*/}"
      ;;
  esac
done
exit 0
