#!/bin/bash
# Ownership markers (lib/runbook/owner.ts). `mine MARKER` succeeds if this plan wrote it, and `namesake MARKER` if a plan with the same name
# but another ID did.
# If either ID is unknown, only names are compared, so that runs of older releases can be resumed. Preflight blocks ambiguous cases using
# the run history (lib/preflight/checks/ownership.sh).
: "${plan?the name of this plan}"
: "${plan_id?its id, or empty}"

whose() { owner='' owner_id=''; { IFS= read -r owner; IFS= read -r owner_id; } 2>/dev/null < "$1" || true; }
mine() { whose "$1"; if [ -n "$owner_id" ] && [ -n "$plan_id" ]; then [ "$owner_id" = "$plan_id" ]; else [ "$owner" = "$plan" ]; fi; }
namesake() { whose "$1"; [ -n "$owner_id" ] && [ -n "$plan_id" ] && [ "$owner_id" != "$plan_id" ] && [ "$owner" = "$plan" ]; }
# STAMPS: the marker of the cluster that is on the host now. A manual `kubeadm reset` leaves markers behind, so the newer one counts.
cluster_marker() { if [ "$1/join-begun" -nt "$1/kubeadm-init-begun" ]; then echo "$1/join-begun"; else echo "$1/kubeadm-init-begun"; fi; }
# FILE SECONDS: it is from before this plan's last install. Earlier releases let a renamed or copied plan take a cluster over without updating the marker.
taken_over() { [ -e "$1" ] && [ "$(stat -c %Y "$1")" -lt "$2" ]; }
# MARKER: records this plan as the owner.
mark() { printf '%s\n' "$plan" ${plan_id:+"$plan_id"} > "$1"; }
# MARKER: fails the step unless this plan is the owner.
only_mine() {
  if namesake "$1"; then
    echo "This host belongs to the cluster of another plan named $owner (id $owner_id, not $plan_id). To use the host in this plan, uninstall that cluster or run kubeadm reset on the host." >&2
    exit 1
  fi
  if ! mine "$1"; then
    echo 'This host has a Kubernetes installation in /etc/kubernetes that Slipway did not set up. To use the host in this plan, run kubeadm reset on it.' >&2
    exit 1
  fi
}
