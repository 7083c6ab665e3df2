import ssh2 from 'ssh2';

type Options = Parameters<typeof ssh2.utils.generateKeyPairSync>[1];

/** An ed25519 key pair in OpenSSH format. */
export function testKeyPair(options: Options & { passphrase?: string } = {}): { private: string; public: string } {
  return ssh2.utils.generateKeyPairSync('ed25519', options as never);
}
