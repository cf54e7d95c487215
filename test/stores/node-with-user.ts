import type { HttpRequest, HttpResponse } from '../../src/ports/http.ts';
import type { AdminNode, LoginSession } from '../../src/stores/common/driver.ts';
import { FakeHttp } from './fake-http.ts';

/** A node of a store with password authentication, which responds through `handler`. */
export function nodeOf(
  handler: (request: HttpRequest) => HttpResponse | Error = () => new Error('unexpected request'),
  more: Partial<AdminNode> = {},
): AdminNode & { readonly http: FakeHttp } {
  return { origin: 'http://10.0.0.7:4001', timeout: 2_000, ...more, http: new FakeHttp(handler) };
}

export const session: LoginSession = {
  username: 'operator',
  password: 'pass word',
  token: undefined,
  needsRefresh: true,
  setToken: () => {},
  postponeRefresh: () => {},
  borrowToken: () => {},
};
