- file: chinese.csv
  hosts:
  - m1 192.0.2.11 control-plane
  - m2 192.0.2.12 control-plane
  - m3 192.0.2.13 control-plane
  - w1 192.0.2.21 worker
  - w2 192.0.2.22 worker
  texts:
  - |
    主机名,IP,角色
    m1,192.0.2.11,master节点
    m2,192.0.2.12,主节点
    m3,192.0.2.13,控制节点
    w1,192.0.2.21,node节点
    w2,192.0.2.22,工作节点2
  - |
    主机名,IP,角色
    m1,192.0.2.11,master节点
    m2,192.0.2.12,管理节点
    m3,192.0.2.13,控制节点
    w1,192.0.2.21,计算节点
    w2,192.0.2.22,工作节点2
  - |
    主机名,IP,说明
    m1,192.0.2.11,master节点
    m2,192.0.2.12,主节点
    m3,192.0.2.13,K8S控制面
    w1,192.0.2.21,从节点
    w2,192.0.2.22,工作节点2
- file: english.csv
  hosts:
  - m1 192.0.2.11 control-plane
  - m2 192.0.2.12 control-plane
  - e1 192.0.2.13 etcd
  - w1 192.0.2.21 worker
  listed:
  - unknownRole
  - otherPurpose
  texts:
  - |
    Hostname,IP,Role
    m1,192.0.2.11,Control Plane Node
    m2,192.0.2.12,Master Node
    e1,192.0.2.13,etcd node
    w1,192.0.2.21,Worker Node
    s1,192.0.2.31,storage node
  - |
    Hostname,IP,Role
    m1,192.0.2.11,Control Plane Server 2
    m2,192.0.2.12,Master Server 2
    e1,192.0.2.13,etcd node
    w1,192.0.2.21,Worker Server 2
    s1,192.0.2.31,storage node
  - |
    Hostname,IP,Role
    m1,192.0.2.11,Control Plane Node
    m2,192.0.2.12,k8s-master-node
    e1,192.0.2.13,etcd node
    w1,192.0.2.21,Worker Node
    s1,192.0.2.31,MySQL master
- file: groups.ini
  hosts:
  - m1 192.0.2.11 control-plane
  - w1 192.0.2.21 worker
  texts:
  - |
    [k8s_master]
    m1 ansible_host=192.0.2.11
    [k8s_worker]
    w1 ansible_host=192.0.2.21
  - |
    [rke2_servers]
    m1 ansible_host=192.0.2.11
    [rke2_agents]
    w1 ansible_host=192.0.2.21
  - |
    [bj_prod_masters]
    m1 ansible_host=192.0.2.11
    [bj_k8s_nodes]
    w1 ansible_host=192.0.2.21
- file: k3s.yml
  hosts:
  - node-1 192.0.2.11 control-plane
  - node-2 192.0.2.12 control-plane
  - node-3 192.0.2.13 control-plane
  texts:
  - |
    k3s_cluster:
      children:
        server:
          hosts:
            192.0.2.11:
            192.0.2.12:
            192.0.2.13:
  - |
    rke2_cluster:
      children:
        server:
          hosts:
            192.0.2.11:
            192.0.2.12:
            192.0.2.13:
  - |
    all:
      children:
        k3s_servers:
          hosts:
            192.0.2.11:
            192.0.2.12:
            192.0.2.13:
