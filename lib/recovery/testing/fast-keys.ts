import { createCipheriv, createHash, scryptSync } from 'node:crypto';
import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { hostPassword } from '../volumes/access';

/** See "Keys, Encryption and MAC" in restic's design document. `data` is nonce, ciphertext and MAC. */
type KeyFile = { N: number; r: number; p: number; salt: string; data: string; username: string };

const littleEndian = (bytes: Iterable<number>) => [...bytes].reduceRight((sum, byte) => (sum << 8n) | BigInt(byte), 0n);

/** Poly1305-AES, which Node.js doesn't provide. */
function mac(key: Buffer, nonce: Buffer, message: Buffer): Buffer {
  const r = littleEndian(key.subarray(16)) & 0x0ffffffc0ffffffc0ffffffc0fffffffn;
  let sum = 0n;
  for (let at = 0; at < message.length; at += 16)
    sum = ((sum + littleEndian([...message.subarray(at, at + 16), 1])) * r) % (2n ** 130n - 5n);
  sum += littleEndian(createCipheriv('aes-128-ecb', key.subarray(0, 16), null).update(nonce));
  return Buffer.from(BigInt.asUintN(128, sum).toString(16).padStart(32, '0'), 'hex').reverse();
}

function withCheapDerivation(old: KeyFile, password: string): KeyFile {
  const derive = ({ N, r, p, salt }: KeyFile) =>
    scryptSync(password, Buffer.from(salt, 'base64'), 64, { N, r, p, maxmem: 2 ** 28 });
  const data = Buffer.from(old.data, 'base64');
  const nonce = data.subarray(0, 16);
  // In counter mode, encryption and decryption are the same operation.
  const crypt = (key: Buffer, text: Buffer) => createCipheriv('aes-256-ctr', key.subarray(0, 32), nonce).update(text);
  const cheap = { ...old, N: 128, r: 1, p: 1 };
  const key = derive(cheap);
  const encrypted = crypt(key, crypt(derive(old), data.subarray(16, -16)));
  const signed = Buffer.concat([nonce, encrypted, mac(key.subarray(32), nonce, encrypted)]);
  return { ...cheap, data: signed.toString('base64') };
}

/**
 * Re-encrypts the existing keys of a target's repositories with cheap scrypt parameters. restic spends half a second of
 * CPU time on each key at every start, and has no option to change that. The passwords stay the same.
 */
export function speedUpKeys(folder: string, recoveryKey: string): void {
  for (const name of globSync(['keys/*', 'volumes/keys/*'], { cwd: folder })) {
    const file = path.join(folder, name);
    const old: KeyFile = JSON.parse(readFileSync(file, 'utf8'));
    const password = old.username === 'slipway-hosts' ? hostPassword(recoveryKey) : recoveryKey;
    const text = JSON.stringify(withCheapDerivation(old, password));
    rmSync(file);
    writeFileSync(path.join(path.dirname(file), createHash('sha256').update(text).digest('hex')), text);
  }
}
