import type { Clock } from '../../ports/clock.ts';
import type { KubeClient } from '../kube-client.ts';
import { KubeError } from '../kube-error.ts';
import type { KubeErrorCode } from '../kube-error.ts';
import type { Resource } from '../resource.ts';
import { JsonLines, toWatchEvent } from './stream.ts';

/** The query by which a watch begins with the whole state, as it is now (KEP-3157). */
export const streamingListQuery = {
  sendInitialEvents: true,
  resourceVersionMatch: 'NotOlderThan',
  allowWatchBookmarks: true,
} as const;

/** Selects nothing, whatever there is. */
const matchNothing = 'none,!none';
/** Milliseconds. */
const timeout = 10_000;
const maxEventBytes = 64 * 1024;

interface VersionQuery {
  readonly client: Pick<KubeClient, 'list' | 'watch'>;
  readonly clock: Clock;
  readonly resource: Resource;
  readonly namespace: string | undefined;
  /** How this server gives its state: who may watch need not be able to list. */
  readonly listMode: 'stream' | 'pages';
}

/** The version that the API server is at; `undefined`: it does not want to say. Throws `KubeError` when it did not answer. */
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

/** That of an initial state without objects. */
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
 * Whether a server that was asked to stream the initial state does not want to, or cannot: then client-go reads pages, too.
 * What has nothing to do with the stream would befall the pages as well.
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

/** What is to be said when the pages could not be read either: where they are not permitted, why they were needed at all. */
export function explainForbiddenList(error: unknown, streamingError: KubeError): unknown {
  if (!(error instanceof KubeError) || error.code !== 'forbidden') return error;
  const remedy = 'the fallback to a paged list is forbidden. Grant the operator the verb list, as config/rbac does';
  return new KubeError(streamingError.code, `${streamingError.message}; ${remedy}`, {
    status: streamingError.status,
    cause: error,
  });
}
