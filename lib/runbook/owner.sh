#!/bin/bash
# Who began something on a host (lib/runbook/owner.ts): `mine MARKER` when this plan has, `namesake MARKER` when a plan of the same name and
# another id has.
#
# Where one side knows no id the name decides: what an older Slipway began must stay repeatable after an upgrade, and the preflight, which stands
# before, looks at what the console has run and stops what it can't be sure of (lib/preflight/checks/ownership.sh).
: "${plan?the name of this plan}"
: "${plan_id?its id, or empty}"

whose() { owner='' owner_id=''; { IFS= read -r owner; IFS= read -r owner_id; } 2>/dev/null < "$1" || true; }
mine() { whose "$1"; if [ -n "$owner_id" ] && [ -n "$plan_id" ]; then [ "$owner_id" = "$plan_id" ]; else [ "$owner" = "$plan" ]; fi; }
namesake() { whose "$1"; [ -n "$owner_id" ] && [ -n "$plan_id" ] && [ "$owner_id" != "$plan_id" ] && [ "$owner" = "$plan" ]; }
# STAMPS: the marker of the cluster that is on the host now. A manual `kubeadm reset` leaves markers behind, so the newer one counts.
cluster_marker() { if [ "$1/join-begun" -nt "$1/kubeadm-init-begun" ]; then echo "$1/join-begun"; else echo "$1/kubeadm-init-begun"; fi; }
# FILE SECONDS: it is from before this plan's last install. Earlier releases let a renamed or copied plan take a cluster over without updating the marker.
taken_over() { [ -e "$1" ] && [ "$(stat -c %Y "$1")" -lt "$2" ]; }
# MARKER: this plan begins something here
mark() { printf '%s\n' "$plan" ${plan_id:+"$plan_id"} > "$1"; }
# MARKER: ends the step when what is on this host isn't this plan's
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
