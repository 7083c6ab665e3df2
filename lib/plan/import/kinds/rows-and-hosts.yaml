- file: virtual-ip.txt
  hosts:
  - m1 192.0.2.11 control-plane
  - m2 192.0.2.12 control-plane
  - w1 192.0.2.21 worker
  listed: [virtualIp, apiAddress]
  plan: {entry: {api: {kind: keepalived, address: 192.0.2.100}}}
  texts:
  - |
    | 主机名 | IP地址 | 角色 |
    |---|---|---|
    | m1 | 192.0.2.11 | master |
    | m2 | 192.0.2.12 | master |
    | w1 | 192.0.2.21 | worker |
    | vip | 192.0.2.100 | master VIP |
  - |
    name,ip,role
    m1,192.0.2.11,master
    m2,192.0.2.12,master
    w1,192.0.2.21,worker
    k8s-vip,192.0.2.100,master
  - |
    name,ip,role
    m1,192.0.2.11,master
    m2,192.0.2.12,master
    w1,192.0.2.21,worker
    ,192.0.2.100 (VIP),
  - |
    name,ip,role
    m1,192.0.2.11,master
    m2,192.0.2.12,master
    w1,192.0.2.21,worker
    lb,192.0.2.100,Virtual IP for the API
    ingress-vip,192.0.2.101,
  - |
    主机名 IP 角色 备注
    m1 192.0.2.11 master 持有VIP
    m2 192.0.2.12 master VIP
    w1 192.0.2.21 worker -
    k8s-master-lb 192.0.2.100 - keepalived虚拟IP，不占用机器
- file: networks.txt
  hosts:
  - m1 192.0.2.11 control-plane
  - m2 192.0.2.12 control-plane
  - w1 192.0.2.21 worker
  listed: [virtualIp, notHost]
  plan: {entry: {api: {kind: keepalived, address: 192.0.2.100}}}
  texts:
  - |
    | 主机名 | IP地址 | 角色 |
    |---|---|---|
    | m1 | 192.0.2.11 | master |
    | m2 | 192.0.2.12 | master |
    | w1 | 192.0.2.21 | worker |
    | api | 192.0.2.100 | 虚拟IP |
    | Pod网段 | 10.244.0.0/16 | |
  - |
    name,ip,role
    m1,192.0.2.11,master
    m2,192.0.2.12,master
    w1,192.0.2.21,worker
    VIP,192.0.2.100,
    services,10.96.0.0/12,
    网关,192.0.2.254,
    DNS,198.51.100.53,
  - |
    name,ip,role
    m1,192.0.2.11,master
    m2,192.0.2.12,master
    w1,192.0.2.21,worker
    ha,192.0.2.100,keepalived VIP (not a machine)
    负载均衡,192.0.2.101,SLB
    MetalLB pool,192.0.2.200-220,
  - |
    m1,192.0.2.11,master
    m2,192.0.2.12,master
    w1,192.0.2.21,worker
    浮动IP,192.0.2.100,
    Pod网段,10.244.0.0,
- file: hosts-with-vip
  hosts:
  - m1 192.0.2.11
  - m2 192.0.2.12
  listed: [virtualIp]
  texts:
  - |
    192.0.2.11 m1
    192.0.2.12 m2
    192.0.2.100 k8s-vip
  - |
    192.0.2.11 m1 # VIP
    192.0.2.12 m2
    192.0.2.100 k8s-lb # VIP
  - |
    m1 192.0.2.11
    m2 192.0.2.12
    虚拟IP：192.0.2.100
- file: hosts-that-mention-a-vip.csv
  hosts:
  - alpha 192.0.2.11 control-plane
  - vip-node2 192.0.2.12 control-plane
  listed: [unusedAddress]
  texts:
  - |
    name,ip,role,notes
    alpha,192.0.2.11,master,has the VIP first
    vip-node2,192.0.2.12,master,VIP 192.0.2.100
  - |
    name,ip,role
    alpha,192.0.2.100(VIP) 192.0.2.11,master+kube-vip
    vip-node2,192.0.2.12,master
- file: headings.txt
  hosts:
  - k8s-m1 192.0.2.11 control-plane etcd
  - k8s-m2 192.0.2.12 control-plane etcd
  - k8s-m3 192.0.2.13 control-plane etcd
  - k8s-w1 192.0.2.21 worker
  - k8s-w2 192.0.2.22 worker
  listed: [headingRoles, severalRows]
  texts:
  - |
    K8S Master节点:
    k8s-m1  192.0.2.11
    k8s-m2  192.0.2.12
    k8s-m3  192.0.2.13

    K8S Worker节点:
    k8s-w1  192.0.2.21
    k8s-w2  192.0.2.22

    K8S etcd节点:
    k8s-m1  192.0.2.11
    k8s-m2  192.0.2.12
    k8s-m3  192.0.2.13
  - |
    Control plane nodes:
      k8s-m1 192.0.2.11
      k8s-m2 192.0.2.12
      k8s-m3 192.0.2.13
    Workers:
      k8s-w1 192.0.2.21
      k8s-w2 192.0.2.22
    etcd:
      k8s-m1 192.0.2.11
      k8s-m2 192.0.2.12
      k8s-m3 192.0.2.13
  - |
    主机名,IP
    一、控制节点（3台）,
    k8s-m1,192.0.2.11
    k8s-m2,192.0.2.12
    k8s-m3,192.0.2.13
    二、工作节点（2台）,
    k8s-w1,192.0.2.21
    k8s-w2,192.0.2.22
    三、etcd,
    etcd1,192.0.2.11
    etcd2,192.0.2.12
    etcd3,192.0.2.13
  - |
    # masters
    k8s-m1 192.0.2.11
    k8s-m2 192.0.2.12
    k8s-m3 192.0.2.13
    # nodes
    k8s-w1 192.0.2.21
    k8s-w2 192.0.2.22
    # etcd
    k8s-m1 192.0.2.11
    k8s-m2 192.0.2.12
    k8s-m3 192.0.2.13
- file: other-heading.txt
  hosts:
  - m1 192.0.2.11 control-plane
  texts:
  - |
    Masters:
    m1 192.0.2.11
    MySQL master:
    db1 192.0.2.31
  - |
    控制节点
    m1 192.0.2.11
    数据库服务器
    db1 192.0.2.31
- file: enumerated.txt
  hosts:
  - node-1 192.0.2.11 control-plane
  - node-2 192.0.2.12 control-plane
  - node-3 192.0.2.13 control-plane
  - node-4 192.0.2.21 worker
  - node-5 192.0.2.22 worker
  listed: [severalHosts]
  texts:
  - |
    角色,IP
    master,192.0.2.11、192.0.2.12、192.0.2.13
    worker,192.0.2.21、192.0.2.22
  - |
    role,ip
    master,"192.0.2.11, 192.0.2.12, 192.0.2.13"
    worker,192.0.2.21;192.0.2.22
  - |
    IP  角色
    192.0.2.11、12、13  master
    192.0.2.21、192.0.2.22  worker
  - |
    | 角色 | IP |
    |--|--|
    | master | 192.0.2.11-12<br>192.0.2.13 |
    | worker | 192.0.2.21 / 192.0.2.22 |
  - |
    master 192.0.2.11, 192.0.2.12, 192.0.2.13
    worker 192.0.2.21, 192.0.2.22
  - |
    节点,IP
    master,192.0.2.11-13
    node,192.0.2.21、192.0.2.22
  - |
    role,IP1,IP2,IP3
    master,192.0.2.11,192.0.2.12,192.0.2.13
    worker,192.0.2.21,192.0.2.22,
  - |
    role,ip
    master,192.0.2.11/12/13
    worker,192.0.2.21/22
- file: ranges.txt
  hosts:
  - cp01 192.0.2.11 control-plane
  - cp02 192.0.2.12 control-plane
  - cp03 192.0.2.13 control-plane
  - app01 192.0.2.21 worker
  - app02 192.0.2.22 worker
  listed: [severalHosts]
  texts:
  - |
    | 主机名 | IP地址 | 用途 |
    |---|---|---|
    | cp01 ~ 03 | 192.0.2.11 ~ 13 | master |
    | app01 ~ 02 | 192.0.2.21 ~ 22 | worker |
  - |
    name,ip,role
    cp01-03,192.0.2.11 - 192.0.2.13,master
    app01～app02,192.0.2.21至22,worker
  - |
    主机名 IP 说明
    cp01 ~ 03 192.0.2.11 ~ 13 master节点 * 3
    app01 ~ 02 192.0.2.21 ~ 22 worker节点 * 2
  - |
    name,ip,role
    cp01/02/03,192.0.2.11/12/13,master
    app01、app02,192.0.2.21/22,worker
  - |
    name,ip,role
    cp{01..03},192.0.2.{11..13},master
    app[01:02],192.0.2.[21:22],worker
- file: ranges-without-titles.txt
  hosts:
  - cp01 192.0.2.11
  - cp02 192.0.2.12
  - cp03 192.0.2.13
  - app01 192.0.2.21
  - app02 192.0.2.22
  texts:
  - |
    cp01 ~ 03 192.0.2.11 ~ 13
    app01~02 192.0.2.21~22
- file: one-column.txt
  hosts:
  - node-1 192.0.2.11
  - node-2 192.0.2.12
  - node-3 192.0.2.13
  texts:
  - |
    IP
    192.0.2.11、192.0.2.12
    192.0.2.13
- file: zones.csv
  hosts:
  - node-1 10.0.1.4 etcd
  - node-2 10.0.2.9 etcd
  - node-3 10.0.3.7 etcd
  texts:
  - |
    role,ip
    etcd,10.0.1.4、10.0.2.9、10.0.3.7
- file: side-by-side.csv
  hosts:
  - m1 192.0.2.11
  - m2 192.0.2.12
  - m3 192.0.2.13
  texts:
  - |
    name,ip,,name,ip
    m1,192.0.2.11,,m2,192.0.2.12
    m3,192.0.2.13,,,
- file: password-per-line.csv
  hosts:
  - m1 192.0.2.11
  - m2 192.0.2.12
  secrets: ['Secret#1', 'Secret#2']
  texts:
  - |
    name,ip,password
    "m1
    m2","192.0.2.11
    192.0.2.12","Secret#1
    Secret#2"
- file: too-few-names.csv
  errors: [hostCount 2]
  texts:
  - |
    name,ip
    m1、m2,192.0.2.11-13
  - |
    ip,internal ip
    192.0.2.11-13,10.0.0.1-2
- file: second-address.csv
  hosts:
  - m1 192.0.2.11 control-plane
  listed: [unusedAddress]
  texts:
  - |
    name,ip,role
    m1,192.0.2.11、192.0.2.12,master
  - |
    name,ip,role
    m1,192.0.2.11,master
    m1,10.1.0.7,master
  - |
    name,nic,ip,role
    m1,eth0,192.0.2.11,master
    ,eth1,10.1.0.7,
  - |
    name,nic,ip,role
    m1,IPMI,10.9.0.7,master
    ,bond0,192.0.2.11,
- file: row-per-role.csv
  hosts:
  - m1 192.0.2.11 control-plane etcd
  listed: [severalRows]
  texts:
  - |
    name,ip,role
    m1,192.0.2.11,master
    m1,192.0.2.11,etcd
  - |
    name,ip,role
    m1,192.0.2.11,master
    同上,同上,etcd
- file: mistyped-duplicates.csv
  hosts:
  - m1 192.0.2.11 control-plane
  - m2 192.0.2.11 control-plane
  - m2 192.0.2.13 control-plane
  texts:
  - |
    name,ip,role
    m1,192.0.2.11,master
    m2,192.0.2.11,master
    m2,192.0.2.13,master
- file: struck.md
  hosts:
  - m1 192.0.2.11
  listed: [struckThrough]
  texts:
  - |
    | name | ip |
    |--|--|
    | m1 | 192.0.2.11 |
    | ~~m2~~ | ~~192.0.2.12~~ |
- file: address-in-password.csv
  hosts:
  - m1 192.0.2.11
  secrets: [Pw@10.7.7.7]
  hidden: [10.7.7.7, 10.8.8.8]
  texts:
  - |
    name,ip,password,BMC password
    m1,192.0.2.11,Pw@10.7.7.7,Pw#10.8.8.8
- file: groups-in-other-notations.txt
  hosts:
  - node-1 192.0.2.11 control-plane
  - node-2 192.0.2.12 control-plane
  - node-3 192.0.2.13 control-plane
  - node-4 192.0.2.21 worker
  - node-5 192.0.2.22 worker
  texts:
  - |
    Role,Addresses
    master,192.0.2.11 to 192.0.2.13
    worker,192.0.2.21 and 192.0.2.22
  - |
    角色,起始IP,结束IP
    master,192.0.2.11,192.0.2.13
    worker,192.0.2.21,192.0.2.22
  - |
    master,worker
    192.0.2.11,192.0.2.21
    192.0.2.12,192.0.2.22
    192.0.2.13,
  - |
    角色,IP
    master,192.0.2.11-12、13
    worker,192.0.2.21-22 共2台
  - |
    角色;IP
    master;192.0.2.{11,12,13}
    worker;192.0.2.[21,22]
- file: api-address-by-other-names.txt
  hosts:
  - node-1 192.0.2.11 control-plane
  - node-2 192.0.2.12 control-plane
  listed: [virtualIp, apiAddress]
  texts:
  - |
    role,ip
    master,192.0.2.11-12
    k8s-master-lb (VIP),192.0.2.100
  - |
    role,ip
    master,192.0.2.11-12
    API endpoint,192.0.2.100
  - |
    role,ip
    master,192.0.2.11-12
    kube-vip,192.0.2.100
  - |
    Masters:
    192.0.2.11
    192.0.2.12
    VIP:
    192.0.2.100
- file: beside-a-table-of-versions.md
  hosts:
  - m1 192.0.2.11 control-plane
  - w1 192.0.2.21 worker
  listed: [unusedAddress]
  texts:
  - |
    | name | ip | role |
    |--|--|--|
    | m1 | 192.0.2.11 | master |
    | w1 | 192.0.2.21 | worker |

    | 信息 | 备注 |
    |--|--|
    | K8s版本 | 1.36.x |
    | Pod网段 | 10.244.0.0/16 |
  - |
    | 信息 | 备注 |
    |--|--|
    | K8s版本 | 1.36.x |
    | Pod网段 | 10.244.0.0/16 |

    | name | ip | role |
    |--|--|--|
    | m1 | 192.0.2.11 | master |
    | w1 | 192.0.2.21 | worker |
- file: pools.csv
  hosts:
  - m1 192.0.2.11 control-plane
  - w1 192.0.2.21 worker
  listed: [notHost]
  texts:
  - |
    name,ip,role
    m1,192.0.2.11,master
    w1,192.0.2.21,worker
    预留,192.0.2.30-40,
    MetalLB,192.0.2.200-220,
- file: host-with-the-virtual-ip.csv
  hosts:
  - m1 192.0.2.11 control-plane
  - w1 192.0.2.21 worker
  texts:
  - |
    name,ip,role
    m1,192.0.2.11（VIP所在）,master
    w1,192.0.2.21,worker
- file: outline.txt
  hosts:
  - m1 192.0.2.11 control-plane
  - w1 192.0.2.21 worker
  listed: [headingRoles]
  texts:
  - |
    Masters:
    - m1 192.0.2.11
    Workers:
    - w1 192.0.2.21
  - |
    一、控制节点
    m1 192.0.2.11
    二、工作节点
    w1 192.0.2.21
    三、VIP
    192.0.2.100
- file: primary-balancer.csv
  hosts:
  - m1 192.0.2.11 control-plane
  listed: [unknownRole]
  texts:
  - |
    name,ip,role
    m1,192.0.2.11,master
    lb1,192.0.2.31,Load Balancer (Master)
- file: names-as-roles.txt
  hosts:
  - k8s-master 192.0.2.11 control-plane
  - k8s-node1 192.0.2.21 worker
  - k8s-node2 192.0.2.22 worker
  texts:
  - |
    角色	IP
    k8s-master	192.0.2.11
    k8s-node1	192.0.2.21
    k8s-node2	192.0.2.22
  - |
    | 角色 | IP |
    |---|---|
    | k8s-master | 192.0.2.11 |
    | k8s-node1、k8s-node2 | 192.0.2.21、192.0.2.22 |
    | VIP | 192.0.2.100 |
  - |
    IP Role
    192.0.2.11 k8s-master
    192.0.2.21 K8s-Node1
    192.0.2.22 K8s-Node2
    192.0.2.53 DNS1
- file: one-address-per-zone.txt
  hosts:
  - node-1 10.0.1.4 control-plane
  - node-2 10.0.2.4 control-plane
  - node-3 10.0.3.4 control-plane
  - node-4 10.1.0.5 worker
  - node-5 10.2.0.5 worker
  listed: [severalHosts]
  texts:
  - |
    role,ip
    master,10.0.1.4、10.0.2.4、10.0.3.4
    worker,10.1.0.5、10.2.0.5
  - |
    角色	IP
    控制节点	10.0.1.4(可用区A) 10.0.2.4(可用区B) 10.0.3.4(可用区C)
    工作节点	10.1.0.5, 10.2.0.5
- file: unnamed-hosts-with-two-interfaces.csv
  hosts:
  - node-1 10.0.1.4 worker
  - node-2 10.0.1.5 worker
  listed: [unusedAddress]
  texts:
  - |
    role,ip
    worker,10.0.1.4、10.0.2.4
    worker,10.0.1.5、10.0.2.5
  - |
    role,ip
    工作节点1,10.0.1.4、10.0.2.4
    工作节点2,10.0.1.5、10.0.2.5
- file: one-master-with-two-interfaces.csv
  hosts:
  - node-1 10.0.1.3 control-plane
  - node-2 10.0.1.4 worker
  - node-3 10.0.1.5 worker
  listed: [unusedAddress]
  texts:
  - |
    role,ip
    master,10.0.1.3、10.0.2.3
    worker,10.0.1.4、10.0.2.4
    worker,10.0.1.5、10.0.2.5
- file: named-addresses.txt
  hosts:
  - m1 192.0.2.11 control-plane
  - m2 192.0.2.12 control-plane
  - w1 192.0.2.21 worker
  listed: [severalHosts]
  texts:
  - |
    角色,节点
    master,m1(192.0.2.11)、m2(192.0.2.12)
    worker,w1(192.0.2.21)
    VIP,192.0.2.100
  - |
    角色  主机
    master  m1（192.0.2.11）、m2（192.0.2.12）
    worker  w1（192.0.2.21）
  - |
    | Role | Hosts |
    |---|---|
    | master | m1 (192.0.2.11)<br>m2 (192.0.2.12) |
    | worker | w1 (192.0.2.21) |
  - |
    master: m1(192.0.2.11), m2(192.0.2.12)
    worker: w1(192.0.2.21)
  - |
    控制节点：m1(192.0.2.11)、m2(192.0.2.12)
    工作节点：w1(192.0.2.21)
- file: named-addresses-without-roles.txt
  hosts:
  - m1 192.0.2.11
  - m2 192.0.2.12
  texts:
  - |
    m1(192.0.2.11)、m2(192.0.2.12)
  - |
    m1 (192.0.2.11), m2 (192.0.2.12)
- file: numbered-services.txt
  hosts:
  - m1 192.0.2.11
  - m2 192.0.2.12
  listed: [notHost]
  texts:
  - |
    name,ip
    m1,192.0.2.11
    m2,192.0.2.12
    DNS1,192.0.2.53
    NTP Server 2,192.0.2.54
    备用DNS,192.0.2.55
  - |
    m1 192.0.2.11
    m2 192.0.2.12
    DNS1 192.0.2.53
- file: worker-named-dns.csv
  hosts:
  - dns1 192.0.2.11 worker
  texts:
  - |
    name,ip,role
    dns1,192.0.2.11,worker
- file: merged-roles.txt
  hosts:
  - m1 192.0.2.11 control-plane
  - m2 192.0.2.12 control-plane
  - w1 192.0.2.21 worker
  - w2 192.0.2.22 worker
  - harbor 192.0.2.31
  listed: [rolesAbove]
  texts:
  - |
    角色	主机名	IP
    master	m1	192.0.2.11
    	m2	192.0.2.12
    worker	w1	192.0.2.21
    	w2	192.0.2.22
    	harbor	192.0.2.31
  - |
    name,ip,role
    m1,192.0.2.11,master
    m2,192.0.2.12,
    VIP,192.0.2.100,
    w1,192.0.2.21,worker
    w2,192.0.2.22,
    harbor,192.0.2.31,
- file: merged-roles-without-names.md
  hosts:
  - node-1 192.0.2.11 control-plane
  - node-2 192.0.2.12 control-plane
  listed: [rolesAbove]
  texts:
  - |
    | Role | IP |
    |---|---|
    | master | 192.0.2.11 |
    | | 192.0.2.12 |
- file: host-without-a-role.csv
  hosts:
  - n1 192.0.2.11 control-plane
  - n2 192.0.2.12 control-plane
  - n3 192.0.2.13
  texts:
  - |
    name,ip,role
    n1,192.0.2.11,master
    n2,192.0.2.12,master
    n3,192.0.2.13,
  - |
    name,ip,role
    n1,192.0.2.11,master
    n2,192.0.2.12,
    n3,192.0.2.13,-
