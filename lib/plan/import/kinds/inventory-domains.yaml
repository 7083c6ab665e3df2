- file: hosts
  hosts:
  - cp-1 192.0.2.11 control-plane
  - w-1 192.0.2.21 worker
  listed: [unknownField]
  plan: {kubernetes: {clusterDomain: cluster.local}}
  texts:
  - |
    [masters]
    cp-1 ansible_host=192.0.2.11
    [workers]
    w-1 ansible_host=192.0.2.21
    [all:vars]
    cluster_name=shop-prod
  - |
    [masters]
    cp-1 ansible_host=192.0.2.11
    [workers]
    w-1 ansible_host=192.0.2.21
    [all:vars]
    dns_domain=corp.example
  - |
    all:
      vars: {cluster_name: shop.example}
      children:
        masters: {hosts: {cp-1: {ansible_host: 192.0.2.11}}}
        workers: {hosts: {w-1: {ansible_host: 192.0.2.21}}}
- file: installer.ini
  hosts:
  - cp-1 192.0.2.11 control-plane
  - w-1 192.0.2.21 worker
  plan: {kubernetes: {clusterDomain: shop.local}}
  texts:
  - |
    [kube_control_plane]
    cp-1 ansible_host=192.0.2.11
    [workers]
    w-1 ansible_host=192.0.2.21
    [all:vars]
    dns_domain=shop.local
  - |
    [masters]
    cp-1 ansible_host=192.0.2.11
    [workers]
    w-1 ansible_host=192.0.2.21
    [all:vars]
    CLUSTER_DNS_DOMAIN=shop.local
