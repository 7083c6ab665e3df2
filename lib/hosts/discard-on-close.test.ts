import { createRequire } from 'node:module';
import { expect, test, vi } from 'vitest';
import { discardOnClose } from './discard-on-close';

const { Channel } = createRequire(import.meta.url)('ssh2/lib/Channel.js');

test.each(['close', 'destroy'] as const)('%s() closes a channel whose peer has stopped reading', (method) => {
  const channelClose = vi.fn();
  const side = () => ({ id: 7, window: 0, packetSize: 1024, state: 'open' });
  const channel = new Channel({ _protocol: { channelClose } }, { type: 'session', incoming: side(), outgoing: side() });
  discardOnClose(channel).end('unsent');
  channel[method]();
  expect(channelClose).toHaveBeenCalledWith(7);
});
