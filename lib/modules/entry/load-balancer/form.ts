import type { FormField } from '../../module';

const form: FormField<{ address: string; port?: number }>[] = [
  { name: 'address' },
  // Only the API's has a port to choose.
  { name: 'port', as: 'number', min: 1, max: 65535, when: (chosen) => 'port' in chosen },
  { as: 'declared' },
];
export default form;
