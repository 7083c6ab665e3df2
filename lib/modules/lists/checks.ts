// Written by lib/modules/lists.test.ts.
import databaseExternal from '../database/external/checks';
import distributionKubeadm from '../distribution/kubeadm/checks';
import entryLoadBalancer from '../entry/load-balancer/checks';
import etcdExternal from '../etcd/external/checks';
import registryExternal from '../registry/external/checks';
import storageCeph from '../storage/ceph/checks';
import storageExternalNfs from '../storage/external-nfs/checks';
import storageLonghorn from '../storage/longhorn/checks';

export const checks = {
  entry: { 'load-balancer': entryLoadBalancer },
  distribution: { kubeadm: distributionKubeadm },
  network: {},
  storage: { longhorn: storageLonghorn, ceph: storageCeph, 'external-nfs': storageExternalNfs },
  etcd: { external: etcdExternal },
  registry: { external: registryExternal },
  database: { external: databaseExternal },
  rainbond: {},
};
