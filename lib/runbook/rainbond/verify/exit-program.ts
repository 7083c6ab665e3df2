import { type Architecture, elfProgram } from './elf';

/** System call `exit(0)` in each architecture's machine code. */
const code: Record<Architecture, string> = { amd64: '31ffb83c0000000f05', arm64: '000080d2a80b80d2010000d4' };

/** The smallest Linux program that exits with 0. */
export const exitProgram = (architecture: Architecture): Buffer =>
  elfProgram(architecture, Buffer.from(code[architecture], 'hex'));
