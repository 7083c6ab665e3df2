schemaVersion: 3
name: ceph
hosts:
  - {name: node-1, address: 10.0.0.11, roles: [control-plane, etcd, worker, ceph], disks: [/dev/disk/by-id/wwn-0x5000c500a1b2c3d4]}
  - {name: node-2, address: 10.0.0.12, roles: [worker, ceph], disks: [/dev/vdb, /dev/vdc]}
  - {name: node-3, address: 10.0.0.13, roles: [worker, ceph], disks: [/dev/vdb]}
entry:
  api: {kind: host}
  application: {kind: none}
storage: {kind: ceph}
