const option = '[^[:space:]]+';
const space = '[[:space:]]+';
const swapEntry = `[^#[:space:]]${option.replace('+', '*')}${space}${option}${space}swap`;

/**
 * bash, a filter of /etc/fstab: swap entries get the option `noauto`. They stay, because systemd looks for swap partitions on the root disk by itself as
 * soon as there is no entry; entries that were commented out come back.
 */
export const swapNotAtBoot = `sed -E -e 's/^# slipway: (${swapEntry}([[:space:]]|$))/\\1/' -e '/[,[:space:]]noauto([,[:space:]]|$)/b' -e 's/^(${swapEntry}${space}${option})/\\1,noauto/;t' -e 's/^(${swapEntry})[[:space:]]*$/\\1 noauto/'`;

/** bash: swap off, now and after each boot; also swap that no file names, such as a found partition or zram. */
export const switchSwapOff = `swapoff -a
systemctl mask --quiet swap.target`;

/** bash: `swap_off`: nothing is swapped to, and nothing will be after the next boot. */
export const swapOff = `swap_off() {
  [ "$(wc -l < /proc/swaps)" -le 1 ] || { echo 'swap is enabled'; return 1; }
  [ "$(systemctl is-enabled swap.target 2>/dev/null)" = masked ] || { echo 'swap will be enabled again at the next boot: swap.target is not masked'; return 1; }
}`;
