import type { ClientChannel } from 'ssh2';

/**
 * Makes `close()` and `destroy()` discard unsent data. Otherwise ssh2 defers them until the peer has read it, so a
 * cancelled script or a tunnel to a dead host would stay open. There is no public option for this.
 */
export function discardOnClose(channel: ClientChannel): ClientChannel {
  const close = channel.close.bind(channel);
  channel.close = () => {
    Object.assign(channel, { _chunk: undefined });
    close();
  };
  return channel;
}
