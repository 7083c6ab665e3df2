import type { Socket } from 'node:net';

/**
 * ssh2 writes each packet in three pieces. What is written in one turn leaves together: one call of the kernel, and one wake-up of sshd.
 * Only after `connect`, which puts Node.js' own `write` back.
 */
export function batchWrites(socket: Socket): Socket {
  const { write } = socket;
  socket.write = (...pieces: unknown[]) => {
    if (socket.writableCorked === 0) {
      socket.cork();
      process.nextTick(() => socket.uncork());
    }
    return Reflect.apply(write, socket, pieces);
  };
  return socket;
}
