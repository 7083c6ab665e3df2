folder: /srv/bundle
files:
  - {path: "containerd-2.3.7-linux-amd64.tar.zst", sizeBytes: 15431452, sha256: 3930a1e5a732f6629f97a291ce71f520e5fcd1efe55ac09f966dce5846cd3b81}
  - {path: "runc.amd64.zst", sizeBytes: 3103176, sha256: ed1cf77aff0a4c5afe932508ab76a08dd5b41bcfe2221ccedf33d43209826ed7}
  - {path: "cni-plugins-linux-amd64-v1.9.1.tar.zst", sizeBytes: 4315606, sha256: d17d4ab95b6729ea8ddc3e29dc0e34e041894b4781da14c38c0bb235cea49e1f}
  - {path: "kubernetes-node-linux-amd64.tar.zst", sizeBytes: 37260967, sha256: 474df23ce8806e68d4d3bf646b03e7ae639c90275359724e1e4e569f5a779f2f}
  - {path: "helm-v3.22.0-linux-amd64.tar.zst", sizeBytes: 13447196, sha256: c0377e3892a70977722b9f776c2d0e3f0549723d8c361f843b2a5bada5c58b3e}
  - {path: "containerd-2.3.7-linux-arm64.tar.gz", sizeBytes: 30000000, sha256: fceb0995cc99ccae8cea26fe9716ee2609e9874fb25aac2cee09bcdf08a4a6f1}
  - {path: "runc.arm64", sizeBytes: 11000000, sha256: e0f99bc95d3c9c032ce6f7ed91252384229078622d11e208a61b43aad6e98056}
  - {path: "cni-plugins-linux-arm64-v1.9.1.tgz", sizeBytes: 50000000, sha256: 34caecbf925a40bacc840d0926d5a04d0752e8e8f3f6a52fc34037dd77bd9f6f}
  - {path: "kubernetes-node-linux-arm64.tar.gz", sizeBytes: 120000000, sha256: ba83f6a3d37fa3e359293c652334f3e1e2b00c44425e1490136d12f2efd704c0}
  - {path: "images/etcd-3.6.8-0.tar.zst", sizeBytes: 11453640, sha256: 64fe2a35c921be3925060ee519957e9df8a61ad1dfe08ddfafb5014b1a8717b7}
  - {path: "images/kube-apiserver-v1.36.3.tar.zst", sizeBytes: 21567482, sha256: df07c1f3cdb1e543fff94ac8a621c750e13f7c87a92fc7d4edc2bc88c8eedb53}
  - {path: "images/kube-controller-manager-v1.36.3.tar.zst", sizeBytes: 19172584, sha256: 1f188912d85cdef348fcf6b1d6ac8de62649245fcb04205e1224730004059d3d}
  - {path: "images/kube-scheduler-v1.36.3.tar.zst", sizeBytes: 15160779, sha256: 40b761d5d37af45921ab3750b3ac55bdf6796816dfde3251a362b3d01bd97ffa}
  - {path: "images/node-v1.36.3.tar.zst", sizeBytes: 31968116, sha256: aae9de86822e2eb45f3d2b3811a1f340ab3868eca1fc54684acd48d2995f02e9}
  - {path: "packages/debian-12/chrony_4.3-2_amd64.deb", sizeBytes: 100000, sha256: c1bea04b3b089ca1e1593833a6f4edf6e62a4b983e3b0e0178c44a9eb50d902b}
  - {path: "packages/debian-12/conntrack_1%3a1.4.7-1_amd64.deb", sizeBytes: 100000, sha256: f09807e9f4fa6b982cabaf5d14337bb32446ce182dcd6c28fa3910127c099845}
  - {path: "packages/debian-12/keepalived_1%3a2.2.7-1_amd64.deb", sizeBytes: 100000, sha256: 659e255449d22f6190e6829dc53817de0535951bd9329f622ac296378205dd7b}
  - {path: "packages/debian-12/zstd_1.5.4_amd64.deb", sizeBytes: 100000, sha256: 41e9e753563b503fdd96672b79d01923cfa1abbe2840c1aa989c321cf8cda726}
  - {path: "packages/openEuler-22.03/conntrack-tools-1.4.6-6.oe2203.x86_64.rpm", sizeBytes: 100000, sha256: 3a49913c71c91101aa215c9c22801fb5c15b80556c463b38bb8e88261292d68b}
  - {path: "packages/openEuler-22.03/keepalived-2.2.4-2.oe2203.x86_64.rpm", sizeBytes: 100000, sha256: 1e93608a09cc572eb113df1a9ff37d361a3182cdd9d8af11c172492c64b4c08c}
  - {path: "packages/openEuler-22.03/chrony-4.1-1.oe2203.x86_64.rpm", sizeBytes: 100000, sha256: 3641efd62044c2754db52f1c27a92203fe5ea1ba4295ad34abd78d3d715cef0e}
  - {path: "packages/rocky-9/conntrack-tools-1.4.7-4.el9_5.x86_64.rpm", sizeBytes: 100000, sha256: 0c014b87476a2cc28c1fdba13999cd90334708129b64cb7cfaf4a557f80ec7ab}
  - {path: "packages/rocky-9/glibc-2.34-125.el9_5.8.x86_64.rpm", sizeBytes: 100000, sha256: f5cff0a17d6d81dc57a083b2b6b7d00caf52ff702bf327b4febbe5efa32ec951}
  - {path: "packages/rocky-9/keepalived-2.2.8-4.el9_5.x86_64.rpm", sizeBytes: 100000, sha256: b0d8e3675f96952c5b6fefb05ebe6f584ec2aebcfd021f54023093620223ac20}
  - {path: "packages/rocky-9/chrony-4.6.1-1.el9.x86_64.rpm", sizeBytes: 100000, sha256: 5039ea3d722b5b1ae98e0acaf32423bf0ac5f7561e7ce216dd97611af66d24fb}
  - {path: "packages/rocky-9/x86_64/repodata/repomd.xml", sizeBytes: 100000, sha256: 99e029c3717026bc08f9fcb80f278487108f56e02c8dfb8901e1fc333b93f7f3}
  - {path: "packages/rocky-9/x86_64/repodata/primary.xml", sizeBytes: 100000, sha256: 399ef6a4f147d104a303edf73d02c492ffc98780381d5b9f761beccc8db26fbd}
  - {path: "manifests/kube-flannel.yml", sizeBytes: 600, sha256: 55e3fab44319923adefcfe5d970dae185a066b35ebeca3b4f0f4908f12f3f956}
  - {path: "longhorn/longhorn-1.12.1.yaml", sizeBytes: 207054, sha256: 41648963af867ac1d0c85755fb53cf61cacd57c9bb22e1942e3fb0439eeb04fd}
  - {path: "rook/rook-1.20.6-crds.yaml", sizeBytes: 965431, sha256: 7fa7462d44b35d636703a03a88120030692a06a05ac91ec253200cb4ae8c37cf}
  - {path: "rook/rook-1.20.6-common.yaml", sizeBytes: 28709, sha256: 2d59b3093446dcf7dd69c73ebaef2d41e8cdfd14af564c2e885d49ab8d190457}
  - {path: "rook/rook-1.20.6-csi-operator.yaml", sizeBytes: 394233, sha256: de0bf9160c8370220353d7140a4b60ee6d4b8eda5e260f395fd00cbdc1059ffb}
  - {path: "rook/rook-1.20.6-operator.yaml", sizeBytes: 12450, sha256: c69bb7309b6dfc34a1eeab658a1f9c825c7d156fb26dc1a6a824f6a9735761a4}
  - {path: "charts/rainbond-6.9.3.tgz", sizeBytes: 60000, sha256: 27adb7bb31681db3032e46cde0a0e9c28b4b0a25d03dde5c58e08ad98b5608cf}
  - {path: "charts/rainbond-cluster-5.17.3.tgz", sizeBytes: 60000, sha256: dde0f7d402e1c429b9cf4aba355a16e2d26be48520715f01d37888d63e78e8b7}
  - {path: "images/rainbond-6.9.3.tar.zst", sizeBytes: 24000000, sha256: d2c3f8e0ae6d38feccd4504b88f6e6c89f21361532cc583d92816fbb8506b837}
  - {path: "images/rainbond-5.17.3.tar.zst", sizeBytes: 24000000, sha256: a1f76760cac57a1d5cb2f599385775fb51917b4bf218a106b482ebead0233428}
images:
  - {path: images/etcd-3.6.8-0.tar.zst, tags: ["registry.k8s.io/etcd:3.6.8-0"]}
  - {path: images/kube-apiserver-v1.36.3.tar.zst, tags: ["registry.k8s.io/kube-apiserver:v1.36.3"]}
  - {path: images/kube-controller-manager-v1.36.3.tar.zst, tags: ["registry.k8s.io/kube-controller-manager:v1.36.3"]}
  - {path: images/kube-scheduler-v1.36.3.tar.zst, tags: ["registry.k8s.io/kube-scheduler:v1.36.3"]}
  - {path: images/node-v1.36.3.tar.zst, tags: ["registry.k8s.io/pause:3.10.2", "registry.k8s.io/kube-proxy:v1.36.3", "ghcr.io/flannel-io/flannel:v0.28.10", "registry.k8s.io/coredns/coredns:v1.14.2", "lab/busybox:1.35"]}
  - {path: images/rainbond-6.9.3.tar.zst, tags: ["registry.cn-hangzhou.aliyuncs.com/goodrain/rainbond-operator:v6.9.3-release", "registry.cn-hangzhou.aliyuncs.com/goodrain/rbd-api:v6.9.3-release"]}
  - {path: images/rainbond-5.17.3.tar.zst, tags: ["registry.cn-hangzhou.aliyuncs.com/goodrain/rainbond-operator:v5.17.3-release"]}
manifests:
  manifests/kube-flannel.yml: |
    kind: Namespace
    apiVersion: v1
    metadata: {name: kube-flannel}
    ---
    kind: ConfigMap
    apiVersion: v1
    metadata: {name: kube-flannel-cfg, namespace: kube-flannel}
    data:
      net-conf.json: |
        {"Network": "10.244.0.0/16", "EnableNFTables": false, "Backend": {"Type": "vxlan"}}
    ---
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: kube-flannel-ds, namespace: kube-flannel}
    spec:
      selector: {matchLabels: {app: flannel}}
      template:
        metadata: {labels: {app: flannel}}
        spec:
          containers:
          # comments of the bundle's manifest stay
          - name: kube-flannel
            image: ghcr.io/flannel-io/flannel:v0.28.10
