// Written by lib/modules/lists.test.ts.
import databaseBuiltIn from '../database/built-in/rules';
import databaseExternal from '../database/external/rules';
import databaseMysqlGroup from '../database/mysql-group/rules';
import databaseMysqlPair from '../database/mysql-pair/rules';
import distributionExisting from '../distribution/existing/rules';
import distributionKubeadm from '../distribution/kubeadm/rules';
import entryApplicationEntry from '../entry/application-entry/rules';
import entryKeepalived from '../entry/keepalived/rules';
import entryLoadBalancer from '../entry/load-balancer/rules';
import entryNone from '../entry/none/rules';
import etcdBuiltIn from '../etcd/built-in/rules';
import etcdExternal from '../etcd/external/rules';
import etcdKubernetes from '../etcd/kubernetes/rules';
import rainbond517 from '../rainbond/5.17/rules';
import rainbond6X from '../rainbond/6.x/rules';
import registryBuiltIn from '../registry/built-in/rules';
import registryExternal from '../registry/external/rules';
import storageBuiltIn from '../storage/built-in/rules';
import storageCeph from '../storage/ceph/rules';
import storageExternalNfs from '../storage/external-nfs/rules';
import storageLonghorn from '../storage/longhorn/rules';
import storageNfsServer from '../storage/nfs-server/rules';

export const rules = {
  entry: {
    keepalived: entryKeepalived,
    'load-balancer': entryLoadBalancer,
    'application-entry': entryApplicationEntry,
    none: entryNone,
  },
  distribution: { kubeadm: distributionKubeadm, existing: distributionExisting },
  network: {},
  storage: {
    longhorn: storageLonghorn,
    ceph: storageCeph,
    'nfs-server': storageNfsServer,
    'external-nfs': storageExternalNfs,
    'built-in': storageBuiltIn,
  },
  etcd: { kubernetes: etcdKubernetes, external: etcdExternal, 'built-in': etcdBuiltIn },
  registry: { 'built-in': registryBuiltIn, external: registryExternal },
  database: {
    'built-in': databaseBuiltIn,
    external: databaseExternal,
    'mysql-group': databaseMysqlGroup,
    'mysql-pair': databaseMysqlPair,
  },
  rainbond: { '6.x': rainbond6X, '5.17': rainbond517 },
};
