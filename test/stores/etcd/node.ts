import type { HttpClient } from '../../../src/ports/http.ts';
import type { AdminNode } from '../../../src/stores/common/driver.ts';
import { answered, ScriptedHttp } from '../scripted-http.ts';

/** A member that nobody asks, or that `http` asks. */
export function nodeOf(
  http: HttpClient = new ScriptedHttp(answered(500, '')),
  more: Partial<AdminNode> = {},
): AdminNode {
  return { http, origin: 'http://10.0.0.7:2379', timeout: 2_000, ...more };
}
