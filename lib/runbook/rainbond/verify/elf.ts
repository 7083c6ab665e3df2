export const architectures = ['amd64', 'arm64'] as const;
export type Architecture = (typeof architectures)[number];

/** `e_machine` of the ELF header. */
const machines: Record<Architecture, number> = { amd64: 0x3e, arm64: 0xb7 };

/**
 * Wraps machine code in a Linux ELF executable with one read-only segment. It runs in a container without a base image.
 *
 * @param entry offset of the first instruction in `content`
 */
export function elfProgram(architecture: Architecture, content: Uint8Array, entry = 0): Buffer {
  const headers = 64 + 56;
  const base = 0x400000n;
  const program = Buffer.alloc(headers + content.length);
  program.write('\x7fELF\x02\x01\x01', 'latin1');
  program.writeUInt16LE(2, 16); // e_type: executable file
  program.writeUInt16LE(machines[architecture], 18);
  program.writeUInt32LE(1, 20);
  program.writeBigUInt64LE(base + BigInt(headers + entry), 24); // entry point
  program.writeBigUInt64LE(64n, 32); // program header offset
  program.writeUInt16LE(64, 52);
  program.writeUInt16LE(56, 54);
  program.writeUInt16LE(1, 56);
  program.writeUInt32LE(1, 64); // p_type: PT_LOAD (loadable segment)
  program.writeUInt32LE(5, 68); // p_flags: readable and executable
  program.writeBigUInt64LE(base, 80);
  program.writeBigUInt64LE(base, 88);
  program.writeBigUInt64LE(BigInt(program.length), 96);
  program.writeBigUInt64LE(BigInt(program.length), 104);
  program.writeBigUInt64LE(0x10000n, 112);
  program.set(content, headers);
  return program;
}
