import type { ReadResult } from '../../membership/model/evidence.ts';
import type { HttpAnswer } from '../../ports/http.ts';
import type { AdminNode } from '../driver.ts';
import { failed } from '../read-failure.ts';
import { describe } from './refusal.ts';

/** Why an answer other than 200 to `GET /nodes/statistics` is no view. */
export function classifyRefusedRead(answer: HttpAnswer, node: AdminNode): ReadResult {
  const refusal = describe(answer, node);
  switch (answer.status) {
    case 401:
      return failed('unauthorized', `${refusal}; ${cureOf(node)}`);
    case 500:
    case 502:
    case 503:
    case 504:
      return failed('unreachable', refusal);
    default:
      return failed('invalid', `${refusal}; is spec.admin.port Weaviate’s CLUSTER_DATA_BIND_PORT?`);
  }
}

function cureOf({ session }: AdminNode): string {
  return session
    ? 'are user and password those of CLUSTER_BASIC_AUTH_USERNAME and CLUSTER_BASIC_AUTH_PASSWORD?'
    : 'its cluster API wants a user: set spec.admin.passwordSecretRef, and username unless the Secret has it';
}
