import type { ReadResult } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import type { AdminNode } from '../driver.ts';
import { failed } from '../read-failure.ts';
import { describeResponse } from './refusal.ts';

/** Classifies a response to `GET /nodes/statistics` whose status is not 200. */
export function classifyReadFailure(response: HttpResponse, node: AdminNode): ReadResult {
  const message = describeResponse(response, node);
  switch (response.status) {
    case 401:
      return failed('unauthorized', `${message}. ${remedyFor(node)}`);
    case 500:
    case 502:
    case 503:
    case 504:
      return failed('unreachable', message);
    default:
      return failed('invalid', `${message}. Set spec.admin.port to Weaviate’s CLUSTER_DATA_BIND_PORT`);
  }
}

function remedyFor({ session }: AdminNode): string {
  return session
    ? 'Check that the credentials match CLUSTER_BASIC_AUTH_USERNAME and CLUSTER_BASIC_AUTH_PASSWORD'
    : 'Weaviate’s cluster API requires authentication. Set spec.admin.passwordSecretRef, and spec.admin.username if the Secret has no username key';
}
