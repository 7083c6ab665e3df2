#!/bin/bash
# `kubelet_valid` checks the expiry of the kubelet's client certificate. Automatic rotation fails if the kubelet or the API is down for
# months.
kubelet_certificate=/var/lib/kubelet/pki/kubelet-client-current.pem
valid() { openssl x509 -noout -checkend 0 -in "$1" > /dev/null 2>&1 || { echo "$1 has expired"; return 1; }; }
kubelet_valid() { valid $kubelet_certificate; }
