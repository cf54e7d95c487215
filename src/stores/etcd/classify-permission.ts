import type { HttpResponse } from '../../ports/http.ts';
import type { AdminNode, RemovalPermission } from '../driver.ts';
import { describeResponse, errorKindOf, reasonOf } from './refusal.ts';

/**
 * What the answer to a question that only root may ask means: for the hash of a revision that is far in the future, which
 * is refused before anything is read.
 */
export function classifyPermission(response: HttpResponse, node: AdminNode): RemovalPermission {
  if (reasonOf(response) === 'etcdserver: mvcc: required revision is a future revision') return { kind: 'allowed' };
  // Before 3.5.29 and 3.6.10, etcd with users still lets anybody read, so this is the only sign of missing credentials.
  if (reasonOf(response) === 'etcdserver: user name is empty' && node.session === undefined)
    return { kind: 'forbidden' };
  const kind = errorKindOf(response);
  return kind === 'unauthorized' || kind === 'forbidden'
    ? { kind }
    : { kind: 'unknown', message: describeResponse(response, node) };
}
