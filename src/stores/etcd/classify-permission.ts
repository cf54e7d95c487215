import type { HttpAnswer } from '../../ports/http.ts';
import type { AdminNode, RemovalPermission } from '../driver.ts';
import { describe, meaningOf, reasonOf } from './refusal.ts';

/**
 * What the answer to a question that only root may ask means: for the hash of a revision that is far in the future, which
 * is refused before anything is read.
 */
export function classifyPermission(answer: HttpAnswer, node: AdminNode): RemovalPermission {
  if (reasonOf(answer) === 'etcdserver: mvcc: required revision is a future revision') return { kind: 'allowed' };
  // Before 3.5.29 and 3.6.10, etcd with users still lets anybody read, so this is the only sign of missing credentials.
  if (reasonOf(answer) === 'etcdserver: user name is empty' && node.session === undefined) return { kind: 'forbidden' };
  const meaning = meaningOf(answer);
  return meaning === 'unauthorized' || meaning === 'forbidden'
    ? { kind: meaning }
    : { kind: 'unknown', message: describe(answer, node) };
}
