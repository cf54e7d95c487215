import { Agent } from 'undici';

const DEADLINE = 5_000;
const defaultAgent = new Agent({ allowH2: false });

interface RequestOptions {
  readonly headers?: Readonly<Record<string, string>>;
  readonly content?: unknown;
  /** For TLS settings other than the defaults. */
  readonly agent?: Agent;
}

/** Sends a request to a store's node and returns the parsed JSON. Throws unless it succeeds. */
export async function requestJson(
  origin: string,
  method: 'GET' | 'PUT' | 'POST',
  path: string,
  { headers = {}, content, agent = defaultAgent }: RequestOptions = {},
): Promise<unknown> {
  const { statusCode, body } = await agent.request({
    origin,
    method,
    path,
    // No keep-alive: a later request could hang on a connection to a frozen or killed pod.
    reset: true,
    headers,
    body: content === undefined ? null : JSON.stringify(content),
    signal: AbortSignal.timeout(DEADLINE),
  });
  const text = await body.text();
  if (statusCode >= 300) throw new Error(`${origin}${path} returned ${statusCode}: ${text}`);
  return JSON.parse(text) as unknown;
}
