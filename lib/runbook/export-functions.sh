#!/bin/bash
# Functions of an exported step. `fill` copies stdin with its placeholders replaced; `script NAME` does the same for $work/NAME and runs it.
# The caller sets `work`, and defines `fill_values` and `fill_checksums`, which replace placeholders in `line`.
# shellcheck disable=SC2154 # the caller sets `work`

fill() {
  local line
  while IFS= read -r line; do
    fill_values
    printf '%s\n' "$line"
  done
}
script() {
  local line
  while IFS= read -r line; do
    fill_values
    fill_checksums
    printf '%s\n' "$line"
  done < "$work/$1" > "$work/$1.filled"
  bash "$work/$1.filled"
}
