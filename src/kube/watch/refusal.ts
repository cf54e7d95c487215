import { KubeError } from '../kube-error.ts';
import type { KubeErrorCode } from '../kube-error.ts';

/**
 * Whether a server that was asked to stream the initial state does not want to, or cannot: then client-go reads pages, too.
 * What has nothing to do with the stream would befall the pages as well.
 */
export function isRefusal({ code, status }: KubeError): boolean {
  return code === 'invalid' || (status !== undefined && !otherReasons.has(code));
}

const otherReasons: ReadonlySet<KubeErrorCode> = new Set([
  'unauthorized',
  'forbidden',
  'notFound',
  'unknownKind',
  'throttled',
  'gone',
]);

/** What is to be said when the pages could not be read either: where they are not permitted, why they were needed at all. */
export function unlessForbidden(error: unknown, refusal: KubeError): unknown {
  if (!(error instanceof KubeError) || error.code !== 'forbidden') return error;
  const cure = 'the fallback to a paged list is forbidden. Grant the operator the verb list, as config/rbac does';
  return new KubeError(refusal.code, `${refusal.message}; ${cure}`, { status: refusal.status, cause: error });
}
