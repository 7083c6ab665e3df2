schemaVersion: 3
name: upgrade-existing
hosts:
  - {name: node-1, address: 10.0.0.11, roles: [control-plane, etcd], ssh: {credential: key}}
  - {name: node-4, address: 10.0.0.14, roles: [worker], ssh: {credential: key}}
entry:
  api: {kind: load-balancer, address: k8s.corp.example, port: 8443}
  application: {kind: none}
kubernetes: {distribution: existing, cni: existing, version: v1.37.3, kubeconfig: old-config, runner: node-1}
