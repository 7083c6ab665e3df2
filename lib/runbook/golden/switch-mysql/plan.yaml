schemaVersion: 3
name: three-hosts-rainbond
hosts:
  - {name: node-1, address: 10.0.0.11, roles: [control-plane, etcd, worker, gateway, build, mysql-primary]}
  - {name: node-2, address: 10.0.0.12, roles: [control-plane, etcd, worker, gateway, build, mysql-replica]}
  - {name: node-3, address: 10.0.0.13, roles: [control-plane, etcd, worker, gateway, build]}
entry:
  api: {kind: keepalived, address: 10.0.0.100, virtualRouterId: 88}
  application: {kind: keepalived, address: 10.0.0.101, virtualRouterId: 89}
storage: {kind: longhorn}
database: {kind: mysql-pair, replication: semi-synchronous}
rainbond: {kind: 6.x, replicas: 3, domainSuffix: apps.corp.example}
