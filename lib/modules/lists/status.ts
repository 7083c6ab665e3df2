// Written by lib/modules/lists.test.ts.
import databaseBuiltIn from '../database/built-in/status';
import databaseExternal from '../database/external/status';
import databaseMysqlGroup from '../database/mysql-group/status';
import databaseMysqlPair from '../database/mysql-pair/status';
import registryBuiltIn from '../registry/built-in/status';
import registryExternal from '../registry/external/status';
import storageCeph from '../storage/ceph/status';
import storageLonghorn from '../storage/longhorn/status';

export const status = {
  entry: {},
  storage: { longhorn: storageLonghorn, ceph: storageCeph },
  etcd: {},
  registry: { 'built-in': registryBuiltIn, external: registryExternal },
  database: {
    'built-in': databaseBuiltIn,
    external: databaseExternal,
    'mysql-group': databaseMysqlGroup,
    'mysql-pair': databaseMysqlPair,
  },
  rainbond: {},
};
