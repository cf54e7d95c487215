import type { HttpRequest, HttpResponse } from '../../src/ports/http.ts';
import type { AdminNode, Session } from '../../src/stores/common/driver.ts';
import { PlayedHttp } from './played-http.ts';

/** One node of a store that has users, which answers as `play` says. */
export function nodeOf(
  play: (request: HttpRequest) => HttpResponse | Error = () => new Error('asked'),
  more: Partial<AdminNode> = {},
): AdminNode & { readonly http: PlayedHttp } {
  return { origin: 'http://10.0.0.7:4001', timeout: 2_000, ...more, http: new PlayedHttp(play) };
}

export const session: Session = {
  username: 'operator',
  password: 'pass word',
  token: undefined,
  needsRefresh: true,
  setToken: () => {},
  postponeRefresh: () => {},
  borrowToken: () => {},
};
