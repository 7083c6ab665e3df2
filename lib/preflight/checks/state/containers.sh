#!/bin/bash
# Sets $containers to the number of running containers outside Kubernetes. Docker uses containerd's moby namespace; CRI-O runs one conmon
# per container.
containers=0
for task in {/run/containerd,/run/docker/containerd/daemon}/io.containerd.runtime.v2.task/moby/*; do
  [ ! -e "$task" ] || containers=$((containers + 1))
done
for comm in /proc/[0-9]*/comm; do
  { IFS= read -r name < "$comm"; } 2> /dev/null || continue
  case $name in conmon | docker-containe) containers=$((containers + 1)) ;; esac
done
