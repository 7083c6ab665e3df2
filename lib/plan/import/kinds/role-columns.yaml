- file: full-names.md
  hosts:
  - master1 192.0.2.11 control-plane
  - master2 192.0.2.12 control-plane
  - master3 192.0.2.13 control-plane
  - app1 192.0.2.21 worker
  texts:
  - |
    | 主机 | IP | 完整名称 | 描述 |
    |---|---|---|---|
    | master1 | 192.0.2.11 | master1.example.com | 控制节点 |
    | master2 | 192.0.2.12 | master2.example.com | 控制节点 |
    | master3 | 192.0.2.13 | master3.example.com | 控制节点 |
    | app1 | 192.0.2.21 | app1.example.com | 工作节点 |
- file: components.md
  hosts:
  - sh-a1 192.0.2.11 etcd control-plane
  - sh-a2 192.0.2.12 etcd control-plane
  - sh-a3 192.0.2.13 etcd control-plane
  - sh-b1 192.0.2.21 worker
  texts:
  - |
    | 角色 | IP | 组件 |
    |---|---|---|
    | sh-a1 | 192.0.2.11 | etcd，kube-apiserver，kube-scheduler |
    | sh-a2 | 192.0.2.12 | etcd，kube-apiserver，kube-scheduler |
    | sh-a3 | 192.0.2.13 | etcd，kube-apiserver，kube-scheduler |
    | sh-b1 | 192.0.2.21 | containerd，kubelet，kube-proxy |
- file: competing.csv
  hosts:
  - cp-1 192.0.2.11 control-plane
  - w-1 192.0.2.21 worker
  texts:
  - |
    name,ip,FQDN,notes
    cp-1,192.0.2.11,node1.k8s,control plane
    w-1,192.0.2.21,node2.k8s,worker
  - |
    Role,IP,Software
    cp-1,192.0.2.11,apiserver scheduler
    w-1,192.0.2.21,docker kubelet kube-proxy
  - |
    主机名,IP,软件,说明
    cp-1,192.0.2.11,kube-apiserver、kubelet、docker,控制节点
    w-1,192.0.2.21,kubelet、docker,工作节点
- file: no-roles.csv
  hosts:
  - sh-a1 192.0.2.11
  - sh-b1 192.0.2.21
  texts:
  - |
    角色,IP
    sh-a1,192.0.2.11
    sh-b1,192.0.2.21
  - |
    主机名,IP,软件
    sh-a1,192.0.2.11,kubeadm、kubelet
    sh-b1,192.0.2.21,kubeadm、kubelet
