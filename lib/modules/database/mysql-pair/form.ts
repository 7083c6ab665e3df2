import type { Chosen, FormField } from '../../module';

const form: FormField<Chosen<'database', 'mysql-pair'>>[] = [
  { name: 'replication', as: 'options', of: ['semi-synchronous', 'asynchronous'] },
  { as: 'hosts', role: 'mysql-primary' },
  { as: 'hosts', role: 'mysql-replica' },
];
export default form;
