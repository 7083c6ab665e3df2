schemaVersion: 3
name: nfs-pair
hosts:
  - {name: node-1, address: 10.0.0.11, roles: [control-plane, etcd, nfs-primary]}
  - {name: node-2, address: 10.0.0.12, roles: [worker, nfs-secondary]}
  - {name: node-3, address: 10.0.0.13, roles: [worker]}
entry:
  api: {kind: host}
  application: {kind: none}
storage: {kind: nfs-server, mode: primary-secondary}
