#!/bin/bash
# Starts or reloads the balancers that this node needs, and stops the other one.
: "${instances?api, and gateways on a node that is no gateway}"

if command -v selinuxenabled > /dev/null && selinuxenabled && [[ $(getsebool haproxy_connect_any) == *off ]]; then
  echo 'Enabling the SELinux boolean haproxy_connect_any'
  install -D /dev/null /var/lib/slipway/stamps/haproxy-connect-any
  setsebool -P haproxy_connect_any 1
fi
systemctl daemon-reload
if [[ $instances != *gateways* ]] && [ -e /etc/slipway/balancer/gateways.cfg ]; then
  systemctl disable --now --quiet slipway-balancer@gateways
  rm /etc/slipway/balancer/gateways.cfg
fi
bash /etc/slipway/balancer/address.sh
for instance in $instances; do
  haproxy -c -q -f "/etc/slipway/balancer/$instance.cfg"
  systemctl enable --quiet "slipway-balancer@$instance"
  # On a former gateway the ports are taken until Rainbond has moved its pod; systemd tries again.
  systemctl reload-or-restart "slipway-balancer@$instance" || [ "$instance" = gateways ] ||
    { journalctl -u "slipway-balancer@$instance" -n 10 --no-pager >&2; exit 1; }
done
