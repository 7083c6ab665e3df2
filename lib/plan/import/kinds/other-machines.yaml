- file: kubeasz
  hosts:
  - node-1 192.0.2.11 etcd control-plane
  - node-2 192.0.2.12 etcd control-plane
  - node-3 192.0.2.13 etcd control-plane
  - node-4 192.0.2.21 worker
  listed: [otherPurpose]
  plan: {entry: {api: {kind: load-balancer, address: 192.0.2.100, port: 8443}}}
  texts:
  - |
    [etcd]
    192.0.2.[11:13]
    [kube_master]
    192.0.2.[11:13]
    [kube_node]
    192.0.2.21
    [ex_lb]
    192.0.2.31 LB_ROLE=master EX_APISERVER_VIP=192.0.2.100 EX_APISERVER_PORT=8443
    192.0.2.32 LB_ROLE=backup EX_APISERVER_VIP=192.0.2.100 EX_APISERVER_PORT=8443
- file: beside
  hosts:
  - cp-1 192.0.2.11 control-plane
  - w-1 192.0.2.21 worker
  listed: [otherPurpose]
  texts:
  - |
    [harbor]
    hub ansible_host=192.0.2.31 ansible_password=Secret9
    [masters]
    cp-1 ansible_host=192.0.2.11
    [workers]
    w-1 ansible_host=192.0.2.21
  - |
    主机名,IP,角色
    lb-1,192.0.2.31,负载均衡主节点
    cp-1,192.0.2.11,控制节点
    w-1,192.0.2.21,工作节点
    mon-1,192.0.2.32,监控
  - |
    Masters:
    cp-1 192.0.2.11
    Workers:
    w-1 192.0.2.21
    Harbor:
    hub-1 192.0.2.31
- file: kubekey.yaml
  hosts:
  - cp-1 192.0.2.11 control-plane etcd
  - w-1 192.0.2.21 worker
  listed: [otherPurpose]
  texts:
  - |
    apiVersion: kubekey.kubesphere.io/v1alpha2
    kind: Cluster
    spec:
      hosts:
      - {name: hub, address: 192.0.2.31}
      - {name: cp-1, address: 192.0.2.11}
      - {name: w-1, address: 192.0.2.21}
      roleGroups: {control-plane: [cp-1], worker: [w-1], registry: [hub]}
- file: undecided
  hosts:
  - cp-1 192.0.2.11 control-plane
  - w-1 192.0.2.21 worker
  - x-1 192.0.2.31
  texts:
  - |
    name,ip,role
    cp-1,192.0.2.11,master
    w-1,192.0.2.21,worker
    x-1,192.0.2.31,-
  - |
    [masters]
    cp-1 ansible_host=192.0.2.11
    [workers]
    w-1 ansible_host=192.0.2.21
    [gpu]
    x-1 ansible_host=192.0.2.31
    [k8s_cluster:children]
    gpu
- file: no-cluster
  hosts:
  - a 192.0.2.11
  - b 192.0.2.21 mysql
  texts:
  - |
    name,ip,role
    a,192.0.2.11,web
    b,192.0.2.21,mysql
