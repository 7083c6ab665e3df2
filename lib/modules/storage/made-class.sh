#!/bin/bash
# `class_is` returns 0 when the StorageClass was created from this manifest, 1 when it is missing or outdated, 2 when the API fails, and 3
# when it has another provisioner. The caller defines `mark_of`.
: "${class_name?the StorageClass}"
: "${class_provisioner?its provisioner}"
: "${class_sum?the SHA-256 of its manifest}"

class_is() { # compares the provisioner and the manifest checksum
  local provisioner sum
  provisioner=$(kubectl get storageclass "$class_name" --ignore-not-found -o 'jsonpath={.provisioner}') || return 2
  case $provisioner in
    "$class_provisioner") ;;
    '') echo "StorageClass $class_name not found"; return 1 ;;
    *) echo "StorageClass $class_name uses a different provisioner: $provisioner"; return 3 ;;
  esac
  sum=$(mark_of get storageclass "$class_name") || return 2
  [ "$sum" = "$class_sum" ] || { echo "StorageClass $class_name does not match the plan"; return 1; }
}
