import type { Chosen, FormField } from '../../module';
import { upstreamProvisioner } from '../nfs-volumes';

const form: FormField<Chosen<'storage', 'external-nfs'>>[] = [
  { name: 'server', placeholder: '10.0.0.60' },
  { name: 'path', placeholder: '/srv/rainbond' },
  { name: 'version', as: 'segments', of: ['3', '4', '4.1', '4.2'] },
  { name: 'storageClass' },
  { name: 'provisionerImage', hint: { image: upstreamProvisioner } },
  { as: 'declared' },
];
export default form;
