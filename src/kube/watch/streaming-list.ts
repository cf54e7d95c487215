import type { Clock } from '../../ports/clock.ts';
import type { KubeClient } from '../kube-client.ts';
import { KubeError } from '../kube-error.ts';
import type { KubeErrorCode } from '../kube-error.ts';
import type { Resource } from '../resource.ts';
import { JsonLines, toWatchEvent } from './stream.ts';

/** Makes a watch start with the complete current state (KEP-3157). */
export const streamingListQuery = {
  sendInitialEvents: true,
  resourceVersionMatch: 'NotOlderThan',
  allowWatchBookmarks: true,
} as const;

const matchNothing = 'none,!none';
/** Milliseconds. */
const timeout = 10_000;
const maxEventBytes = 64 * 1024;

interface VersionQuery {
  readonly client: Pick<KubeClient, 'list' | 'watch'>;
  readonly clock: Clock;
  readonly resource: Resource;
  readonly namespace: string | undefined;
  /** How the reflector lists from this server. A client that may watch is not always allowed to list. */
  readonly listMode: 'stream' | 'pages';
}

/**
 * The server's current resourceVersion, or undefined if it does not report one. Throws `KubeError` if it is
 * unreachable.
 */
export async function serverVersion(query: VersionQuery, signal: AbortSignal): Promise<string | undefined> {
  const { client, clock, resource, namespace, listMode } = query;
  const deadline = clock.deadline(timeout, signal);
  try {
    if (listMode === 'stream') return await versionFromEmptyList(query, deadline.signal);
    return (await client.list(resource, { namespace, limit: 1 }, { signal: deadline.signal })).resourceVersion;
  } catch (thrown) {
    const error = KubeError.from(thrown, `WATCH ${resource.plural}`);
    if (error.status === undefined && (signal.aborted || !deadline.signal.aborted)) throw error;
    return undefined;
  } finally {
    deadline.done();
  }
}

/** The resourceVersion of a streaming list that selects no objects. */
async function versionFromEmptyList(
  { client, resource, namespace }: VersionQuery,
  signal: AbortSignal,
): Promise<string | undefined> {
  const stream = await client.watch(resource, { namespace, labelSelector: matchNothing }, streamingListQuery, signal);
  const events = new JsonLines(maxEventBytes);
  for await (const chunk of stream) {
    const [first] = events.push(chunk);
    const event = first === undefined ? undefined : toWatchEvent(first, `WATCH ${resource.plural}`);
    if (event) return event.kind === 'bookmark' ? event.resourceVersion : undefined;
  }
  return undefined;
}

/**
 * Whether the server rejected or failed a streaming list, in which case client-go also falls back to a paged list.
 * Errors unrelated to streaming are excluded, because a paged list would fail in the same way.
 */
export function isStreamingUnsupported({ code, status }: KubeError): boolean {
  return code === 'invalid' || (status !== undefined && !unrelatedCodes.has(code));
}

const unrelatedCodes: ReadonlySet<KubeErrorCode> = new Set([
  'unauthorized',
  'forbidden',
  'notFound',
  'unknownKind',
  'throttled',
  'gone',
]);

/** If the paged list is forbidden, returns an error that also says why it was needed. */
export function explainForbiddenList(error: unknown, streamingError: KubeError): unknown {
  if (!(error instanceof KubeError) || error.code !== 'forbidden') return error;
  const remedy = 'the fallback to a paged list is forbidden. Grant the operator the verb list, as config/rbac does';
  return new KubeError(streamingError.code, `${streamingError.message}; ${remedy}`, {
    status: streamingError.status,
    cause: error,
  });
}
