import type { LoggedRequest } from '../testbed/request-log.ts';
import type { AskedRemoval } from './store.ts';

/** The removals in a request log, where `memberOf` says whom a line is about: undefined, it is about something else. */
export function askedRemovals(
  log: readonly LoggedRequest[],
  memberOf: (line: LoggedRequest) => string | undefined,
): readonly AskedRemoval[] {
  const lines = log.filter((line) => memberOf(line) !== undefined);
  const ends = lines.filter(({ phase }) => phase !== 'received');
  return lines
    .filter(({ phase }) => phase === 'received')
    .map((line) => {
      const { at, method, node, path, podUid } = line;
      const member = memberOf(line) ?? '';
      const end = ends.find((other) => memberOf(other) === member && other.podUid === podUid && other.at >= at);
      return {
        member,
        askedNode: node,
        request: `${method} ${path}`,
        receivedAt: at,
        respondedAt: end?.at,
        status: end?.status,
      };
    });
}
