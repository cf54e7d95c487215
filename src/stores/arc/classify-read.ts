import type { ReadResult } from '../../membership/model/evidence.ts';
import type { HttpAnswer } from '../../ports/http.ts';
import { decodeCluster } from './answers.ts';
import { describeFailure } from '../describe-failure.ts';
import { excerpt } from '../excerpt.ts';
import { failed } from '../read-failure.ts';
import { describeRefusal, lacksRoute } from './refusal.ts';
import { toView } from './view.ts';

/** What an answer to `GET /api/v1/cluster` says. */
export function classifyRead(answer: HttpAnswer, token?: string): ReadResult {
  if (answer.status === 200) return readCluster(answer.body, token);
  const refusal = describeRefusal(answer, token);
  switch (answer.status) {
    case 401:
      return failed('unauthorized', `${refusal}. Check that the Secret holds a token of this cluster`);
    case 403:
      return failed('forbidden', refusal);
    case 404:
    case 405:
      return lacksRoute(answer, 'GET')
        ? failed('unsupported', `${refusal}. This Arc server has no cluster API`)
        : failed('invalid', `${refusal}. This is not an Arc response: check spec.admin.port`);
    case 502:
    case 503:
    case 504:
      return failed('unreachable', `${refusal}. The response probably came from a proxy in front of Arc`);
    default:
      return failed('invalid', refusal);
  }
}

function readCluster(body: Uint8Array, token?: string): ReadResult {
  try {
    const answer = decodeCluster(body);
    if (!answer.enabled) return { kind: 'notClustered', message: excerpt(answer.reason, token) || 'not clustered' };
    // A coordinator without a Raft data folder has a registry but no configuration; it answers every DELETE with success.
    if (!answer.raft.enabled) return { kind: 'notClustered', message: 'clustering is enabled, but Raft is not' };
    return { kind: 'view', view: toView(answer, answer.raft) };
  } catch (error) {
    return failed('invalid', describeFailure(error));
  }
}
