/** A repository's files, by their paths in it. Methods throw BackupFailure. */
export type Storage = {
  /** The files directly in a folder; none if the folder is missing. */
  list(folder: string): Promise<{ name: string; size: number }[]>;
  /** Null if the file is missing. */
  size(file: string): Promise<number | null>;
  /** Returns null if the file is missing, and fewer bytes than requested if the file ends within the range. */
  read(file: string, range?: Range): Promise<Buffer | null>;
  /** Writes a file atomically. The file name is the SHA-256 of the content. */
  write(file: string, content: Buffer): Promise<void>;
  /** Succeeds if the file is missing. */
  remove(file: string): Promise<void>;
  close(): void;
};

type Range = { start: number; length: number };

/** restic names its files by their SHA-256. Other names are unfinished uploads. */
export const isResticName = (name: string): boolean => /^[0-9a-f]{64}$/.test(name);

export const packFile = (id: string): string => `data/${id.slice(0, 2)}/${id}`;

export const namesIn = async (storage: Storage, folder: string): Promise<string[]> =>
  (await storage.list(folder)).map(({ name }) => name).filter(isResticName);
