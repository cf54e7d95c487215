import type { ReadResult } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import { decodeCluster } from './answers.ts';
import { describeError } from '../describe-failure.ts';
import { excerpt } from '../excerpt.ts';
import { failed } from '../read-failure.ts';
import { describeResponse, lacksRoute } from './refusal.ts';
import { toView } from './view.ts';

/** What an answer to `GET /api/v1/cluster` says. */
export function classifyRead(response: HttpResponse, token?: string): ReadResult {
  if (response.status === 200) return readCluster(response.body, token);
  const message = describeResponse(response, token);
  switch (response.status) {
    case 401:
      return failed('unauthorized', `${message}. Check that the Secret holds a token of this cluster`);
    case 403:
      return failed('forbidden', message);
    case 404:
    case 405:
      return lacksRoute(response, 'GET')
        ? failed('unsupported', `${message}. This Arc server has no cluster API`)
        : failed('invalid', `${message}. This is not an Arc response: check spec.admin.port`);
    case 502:
    case 503:
    case 504:
      return failed('unreachable', `${message}. The response probably came from a proxy in front of Arc`);
    default:
      return failed('invalid', message);
  }
}

function readCluster(body: Uint8Array, token?: string): ReadResult {
  try {
    const response = decodeCluster(body);
    if (!response.enabled) return { kind: 'notClustered', message: excerpt(response.reason, token) || 'not clustered' };
    // A coordinator without a Raft data folder has a registry but no configuration; it answers every DELETE with success.
    if (!response.raft.enabled) return { kind: 'notClustered', message: 'clustering is enabled, but Raft is not' };
    return { kind: 'view', view: toView(response, response.raft) };
  } catch (error) {
    return failed('invalid', describeError(error));
  }
}
