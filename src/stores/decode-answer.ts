import type { z } from 'zod';
import { InvalidResponse } from './invalid-answer.ts';
import { parseStrictJson } from './strict-json.ts';

/**
 * The parts of a store's answer that `schema` names; what else it holds is ignored, but for a key that appears twice: Go
 * writes none, so the whole answer is not the store's. Throws `InvalidResponse`.
 */
export function decodeResponse<Schema extends z.ZodType>(schema: Schema, body: Uint8Array): z.output<Schema> {
  const result = schema.safeParse(parseJson(body));
  if (result.success) return result.data;
  const [first] = result.error.issues.map(({ path, message }) => `${path.join('.') || 'response'}: ${message}`);
  throw new InvalidResponse(first);
}

function parseJson(body: Uint8Array): unknown {
  try {
    return parseStrictJson(body);
  } catch {
    // The cause quotes the body.
    throw new InvalidResponse('the response is not valid UTF-8 JSON, or has a duplicate key');
  }
}
