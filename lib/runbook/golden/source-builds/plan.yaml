schemaVersion: 1
name: rainbond-six
hosts:
  - {name: node-1, address: 10.0.0.11, roles: [control-plane, etcd, worker, gateway, build]}
  - {name: node-2, address: 10.0.0.12, roles: [control-plane, etcd, worker, gateway, build]}
  - {name: node-3, address: 10.0.0.13, roles: [control-plane, etcd, worker, gateway]}
entry:
  api: {kind: keepalived, address: 10.0.0.100, virtualRouterId: 88}
  application: {kind: keepalived, address: 10.0.0.101, virtualRouterId: 89}
storage: {kind: storage-class, name: shared}
database: {kind: external, host: 10.0.0.51, user: rainbond, credential: mysql}
rainbond:
  kind: 6.x
  replicas: 3
  internetAccess: {kind: proxy, url: "http://proxy.corp.example:3128", user: builds, credential: proxy, bypass: .corp.example}
  preload: source
  buildRuntimes: [545ea538461003efdc8c81c244531b003f6f26cfccf6c0073b3239fdedf49446 https://nodejs.org/dist/v22.1.0/node-v22.1.0-linux-x64.tar.xz]
  domainSuffix: apps.corp.example
  values: |
    # the operator's log
    operator:
      env:
        - {name: LOG_LEVEL, value: debug}
    Cluster:
      imagePullPolicy: Always
artifacts:
  kind: online
  sources:
    mirrors:
      docker.io: [https://harbor.corp.example/hub, http://10.0.0.5:5000]
    ca: "-----BEGIN CERTIFICATE-----\nMAMCAQE=\n-----END CERTIFICATE-----"
