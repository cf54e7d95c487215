import type { View } from '../membership/model/evidence.ts';
import type { HttpResponse } from '../ports/http.ts';
import { describeError } from './describe-failure.ts';

export type Records = Pick<View, 'records' | 'recordsError'>;

/**
 * Reads the signs of life that a store serves at `path`. Only a 404 shows that it offers none. Any other failure leaves the
 * rest of the view usable, and is reported so that it cannot pass for silence. Never throws.
 */
export async function readRecordsAt(
  path: string,
  response: Promise<HttpResponse>,
  decode: (body: Uint8Array) => View['records'],
): Promise<Records> {
  const failed = (cause: string): Records => ({ records: new Map(), recordsError: `GET ${path} failed: ${cause}` });
  try {
    const { status, body } = await response;
    if (status === 200) return { records: decode(body) };
    return status === 404 ? { records: new Map() } : failed(`HTTP ${status}`);
  } catch (error) {
    return failed(describeError(error));
  }
}
