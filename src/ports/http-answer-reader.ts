import type { HttpAnswer } from './http.ts';
import { ChunkReader, NotHttp } from './http-chunk-reader.ts';

/** Bytes of status line and headers, as Node.js allows them. */
const largestHead = 16_384;

const endOfHead = Buffer.from('\r\n\r\n');
/** After a 101 another protocol would be spoken. */
const statusLine = /^HTTP\/1\.[01] (?!101)[1-5]\d\d(?: |\r\n|$)/;
const headerLine = /\r\n[!#$%&'*+.^`|~\w-]+:[^\r\n\0]*/y;

/** The body has more bytes than allowed. */
export class TooLarge extends Error {
  override readonly name = 'TooLarge';
}

/** How a body ends. */
type Framing = { readonly length: number } | { readonly chunks: ChunkReader } | 'untilTheEnd';

/**
 * Reads one answer to a GET or POST, in whatever pieces it arrives (RFC 9112). What could be read in two ways is refused,
 * not mended.
 */
export class AnswerReader {
  readonly #maxBytes: number;
  /** Of a head that is not complete. */
  #rest: Buffer | undefined;
  #status = 0;
  #headers: Readonly<Record<string, string>> = {};
  #framing: Framing | undefined;
  readonly #pieces: Buffer[] = [];
  #size = 0;
  #isLast = false;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  /** Whether the connection can carry nothing after this answer. */
  get isLast(): boolean {
    return this.#isLast;
  }

  /** The answer, once this piece completes it. `piece` may be overwritten afterwards. Throws `NotHttp` or `TooLarge`. */
  read(piece: Buffer): HttpAnswer | undefined {
    if (this.#framing !== undefined) return this.#readBody(piece, this.#framing) ? this.#answer() : undefined;
    const bytes = this.#rest === undefined ? piece : Buffer.concat([this.#rest, piece]);
    const end = bytes.indexOf(endOfHead);
    if (end > largestHead || (end === -1 && bytes.length > largestHead)) throw new NotHttp('The head is too large');
    if (end === -1) {
      if (!'HTTP/1.'.startsWith(bytes.toString('latin1', 0, 7))) throw new NotHttp('This is no HTTP/1.1');
      this.#rest = Buffer.from(bytes);
      return undefined;
    }
    this.#rest = undefined;
    this.#readHead(bytes.toString('latin1', 0, end));
    // Another one follows an interim answer.
    if (this.#status >= 200) this.#framing = this.#framingOf(this.#headers);
    return this.read(bytes.subarray(end + 4));
  }

  /** The answer, if the end of the connection is its end. */
  end(): HttpAnswer | undefined {
    return this.#framing === 'untilTheEnd' ? this.#answer() : undefined;
  }

  #readHead(head: string): void {
    if (!statusLine.test(head)) throw new NotHttp('This is no HTTP/1.1');
    const headers: Record<string, string> = {};
    for (let at = head.indexOf('\r\n'); at !== -1 && at < head.length; at = headerLine.lastIndex) {
      headerLine.lastIndex = at;
      if (!headerLine.test(head)) throw new NotHttp('A header cannot be read');
      const colon = head.indexOf(':', at);
      const key = head.slice(at + 2, colon).toLowerCase();
      let start = colon + 1;
      while (head[start] === ' ' || head[start] === '\t') start++;
      const text = head.slice(start, headerLine.lastIndex).trimEnd();
      const isFraming = key === 'content-length' || key === 'transfer-encoding';
      if (isFraming && headers[key] !== undefined) throw new NotHttp('The length is told twice');
      headers[key] ??= text;
    }
    this.#status = Number(head.slice(9, 12));
    this.#headers = headers;
    this.#isLast = head[7] === '0' || /\bclose\b/i.test(headers['connection'] ?? '');
  }

  #framingOf({ 'transfer-encoding': encoding, 'content-length': length }: Readonly<Record<string, string>>): Framing {
    if (this.#status === 204 || this.#status === 304) return { length: 0 };
    if (encoding !== undefined) {
      if (encoding.toLowerCase() !== 'chunked' || length !== undefined) throw new NotHttp('The length is not certain');
      return { chunks: new ChunkReader((data) => this.#keep(data)) };
    }
    if (length === undefined) {
      this.#isLast = true;
      return 'untilTheEnd';
    }
    if (!/^\d{1,15}$/.test(length)) throw new NotHttp('The length is no number');
    if (Number(length) > this.#maxBytes) throw new TooLarge();
    return { length: Number(length) };
  }

  /** Whether the body is complete. */
  #readBody(piece: Buffer, framing: Framing): boolean {
    if (framing !== 'untilTheEnd' && 'chunks' in framing) return framing.chunks.read(piece);
    this.#keep(piece);
    if (framing === 'untilTheEnd') return false;
    if (this.#size > framing.length) throw new NotHttp('The body is longer than it says');
    return this.#size === framing.length;
  }

  #keep(piece: Buffer): void {
    this.#size += piece.length;
    if (this.#size > this.#maxBytes) throw new TooLarge();
    if (piece.length > 0) this.#pieces.push(Buffer.from(piece));
  }

  #answer(): HttpAnswer {
    const first = this.#pieces[0];
    const body = first !== undefined && this.#pieces.length === 1 ? first : Buffer.concat(this.#pieces);
    return { status: this.#status, headers: this.#headers, body };
  }
}
