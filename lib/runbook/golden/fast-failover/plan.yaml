schemaVersion: 3
name: three-hosts-rainbond
hosts:
  - {name: node-1, address: 10.0.0.11, roles: [control-plane, etcd, worker, gateway, build, mysql]}
  - {name: node-2, address: 10.0.0.12, roles: [control-plane, etcd, worker, gateway, build, mysql]}
  - {name: node-3, address: 10.0.0.13, roles: [control-plane, etcd, worker, gateway, build, mysql]}
entry:
  api: {kind: keepalived, address: 10.0.0.100, virtualRouterId: 88}
  application: {kind: keepalived, address: 10.0.0.101, virtualRouterId: 89}
storage: {kind: longhorn, productionSettings: true}
database: {kind: mysql-group}
rainbond: {kind: 6.x, applicationVolumes: true, sizeClaims: true, replicas: 3, domainSuffix: apps.corp.example}
kubernetes: {encryptSecrets: true, auditLog: true, fastFailover: true, applicationFailoverSeconds: 5, metricsServer: true}
