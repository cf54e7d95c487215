import { closeSync, fstatSync, openSync, readSync } from 'node:fs';

/** The parsed lines of a file that other processes append to. Each line is read only once. */
export class GrowingFile<T> {
  readonly #path: string;
  readonly #read: (line: string) => readonly T[];
  readonly #entries: T[] = [];
  #position = 0;

  constructor(path: string, read: (line: string) => readonly T[]) {
    this.#path = path;
    this.#read = read;
  }

  /** Text after the last newline is incomplete, and is left for the next read. */
  get entries(): readonly T[] {
    const added = this.#added();
    const end = added.lastIndexOf('\n') + 1;
    this.#position += end;
    for (const line of added.toString('utf8', 0, end).split('\n'))
      if (line !== '') this.#entries.push(...this.#read(line));
    return this.#entries;
  }

  #added(): Buffer {
    const file = openSync(this.#path, 'r');
    try {
      const buffer = Buffer.allocUnsafe(fstatSync(file).size - this.#position);
      return buffer.subarray(0, readSync(file, buffer, 0, buffer.length, this.#position));
    } finally {
      closeSync(file);
    }
  }
}
