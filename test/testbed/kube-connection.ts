import { Pool } from 'undici';
import { KubeResponseError } from './kube-response-error.ts';

/** Milliseconds for one request. On a busy machine, some take more than 15 s. */
const DEADLINE = 60_000;
/** Milliseconds that a watch may be idle. Bookmarks arrive about once a minute. */
const SILENCE = 120_000;

export type KubeQuery = Readonly<Record<string, string>>;

export interface KubeAccess {
  /** `https://127.1.2.1:6443` */
  readonly server: string;
  /** PEM. */
  readonly ca: string;
  readonly token: string;
}

interface SendOptions {
  readonly body?: unknown;
  readonly contentType?: string;
  readonly query?: KubeQuery;
}

/** One identity's connections to the API server. */
export class KubeConnection {
  readonly #pool: Pool;
  readonly #headers: Readonly<Record<string, string>>;

  constructor(access: KubeAccess) {
    this.#pool = new Pool(access.server, {
      allowH2: false,
      connections: 32,
      connect: { ca: access.ca, timeout: DEADLINE },
      bodyTimeout: SILENCE,
    });
    this.#headers = { authorization: `Bearer ${access.token}`, accept: 'application/json' };
  }

  /** Returns the parsed response body. */
  async send(
    method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE',
    path: string,
    options: SendOptions = {},
  ): Promise<unknown> {
    const { statusCode, body } = await this.#pool.request({
      method,
      path: withQuery(path, options.query),
      headers: {
        ...this.#headers,
        ...(options.body !== undefined && { 'content-type': options.contentType ?? 'application/json' }),
      },
      body: options.body === undefined ? null : JSON.stringify(options.body),
      signal: AbortSignal.timeout(DEADLINE),
    });
    const text = await body.text();
    if (statusCode >= 300) throw new KubeResponseError(method, path, statusCode, text);
    return text.startsWith('{') ? (JSON.parse(text) as unknown) : text;
  }

  /** Yields the body line by line, until the server closes it or `signal` aborts. */
  async *lines(path: string, query: KubeQuery, signal: AbortSignal): AsyncGenerator<string> {
    const { statusCode, body } = await this.#pool.request({
      method: 'GET',
      path: withQuery(path, query),
      headers: this.#headers,
      headersTimeout: DEADLINE,
      signal,
    });
    if (statusCode >= 300) throw new KubeResponseError('GET', path, statusCode, await body.text());
    const decoder = new TextDecoder();
    let rest = '';
    for await (const chunk of body) {
      const pieces = (rest + decoder.decode(chunk as Uint8Array, { stream: true })).split('\n');
      rest = pieces.pop() ?? '';
      yield* pieces;
    }
  }

  close(): Promise<void> {
    return this.#pool.destroy();
  }
}

function withQuery(path: string, query: KubeQuery = {}): string {
  const text = new URLSearchParams(query).toString();
  return text === '' ? path : `${path}?${text}`;
}
