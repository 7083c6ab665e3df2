/** Content of the first file in a ZIP with such a name. It is found by the directory at the end, and must be stored. */
export function storedMember(zip: Buffer, start: string, end: string): Buffer {
  const tail = zip.lastIndexOf(Buffer.from('PK\x05\x06', 'latin1'));
  if (tail < 0) throw new Error('not a ZIP');
  let entry = zip.readUInt32LE(tail + 16);
  for (let left = zip.readUInt16LE(tail + 10); left > 0; left--) {
    const names = entry + 46;
    const extras = names + zip.readUInt16LE(entry + 28);
    const next = extras + zip.readUInt16LE(entry + 30) + zip.readUInt16LE(entry + 32);
    const name = zip.toString('utf8', names, extras);
    if (name.startsWith(start) && name.endsWith(end)) {
      if (zip.readUInt16LE(entry + 10) !== 0)
        throw new Error(`${name} is compressed in the ZIP, expected an uncompressed entry`);
      const [, size, header] = numbersOf(zip, entry, extras) as [number, number, number];
      const content = header + 30 + zip.readUInt16LE(header + 26) + zip.readUInt16LE(header + 28);
      return zip.subarray(content, content + size);
    }
    entry = next;
  }
  throw new Error(`the ZIP has no ${start}…${end}`);
}

/**
 * Size, stored size and place of a file. Where their field is full they follow as 64 bits in extra field 1, in this
 * order (ZIP64); some programs write small ones so too.
 */
function numbersOf(zip: Buffer, entry: number, extras: number): number[] {
  let extra = extras;
  while (zip.readUInt16LE(extra) !== 1 && extra < extras + zip.readUInt16LE(entry + 30)) {
    extra += 4 + zip.readUInt16LE(extra + 2);
  }
  let wide = extra + 4;
  return [24, 20, 42].map((at) => {
    const short = zip.readUInt32LE(entry + at);
    if (short !== 0xffffffff) return short;
    wide += 8;
    return Number(zip.readBigUInt64LE(wide - 8));
  });
}
