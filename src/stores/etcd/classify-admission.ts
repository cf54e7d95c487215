import type { HttpResponse } from '../../ports/http.ts';
import type { AdminNode, LearnerChangeResult } from '../driver.ts';
import { describeResponse, errorKindOf, reasonOf } from './refusal.ts';

/** What the answer to a learner that is added or promoted means: only what etcd refuses before it proposes anything is over. */
export function classifyLearnerChange(response: HttpResponse, node: AdminNode): LearnerChangeResult {
  if (response.status === 200) return { kind: 'done', message: '200' };
  const message = describeResponse(response, node);
  const isRefused = learnerRejections.has(reasonOf(response)) || rejectingKinds.has(errorKindOf(response));
  return { kind: isRefused ? 'refused' : 'unknown', message };
}

const learnerRejections: ReadonlySet<string> = new Set([
  'etcdserver: too many learner members in cluster',
  'etcdserver: Peer URLs already exists',
  'etcdserver: can only promote a learner member which is in sync with leader',
  'etcdserver: can only promote a learner member',
  'etcdserver: member not found',
  'etcdserver: unhealthy cluster',
  'etcdserver: re-configuration failed due to not enough started members',
  'etcdserver: no leader',
]);

const rejectingKinds: ReadonlySet<string> = new Set(['unauthorized', 'forbidden', 'noGateway', 'invalidArgument']);
