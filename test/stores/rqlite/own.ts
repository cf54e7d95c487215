import type { HttpResponse } from '../../../src/ports/http.ts';
import { answered } from '../scripted-http.ts';

/** An answer that bears rqlite's mark. */
export function own(status: number, body: unknown = ''): HttpResponse {
  return answered(status, body, { 'x-rqlite-version': 'v10.2.7' });
}
