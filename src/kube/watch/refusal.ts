import { KubeError } from '../kube-error.ts';
import type { KubeErrorCode } from '../kube-error.ts';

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
