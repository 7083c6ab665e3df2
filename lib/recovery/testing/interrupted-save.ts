import { saveOnHost } from '../volumes/transfer';
import { folderTransfers } from './folders';
import { localHost } from './local-host';

/** A process that saves a folder on the local host, and kills itself with SIGKILL once that many bytes have arrived. */
const { access, home, script, bytes } = JSON.parse(process.argv[2] ?? '');
let left: number = bytes;
const onBytes = (more: number) => {
  left -= more;
  if (left <= 0) process.kill(process.pid, 'SIGKILL');
};
const transfer = folderTransfers(access, localHost(home), home).transfer(script);
await saveOnHost({ ...transfer, onBytes }, { parts: { data: undefined }, tags: ['test'] });
