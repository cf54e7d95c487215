import type { ReadFailure, ReadResult } from '../../membership/model/evidence.ts';
import { HttpError } from '../../ports/http-error.ts';
import type { AdminNode } from '../driver.ts';
import { classifyReadError, failed } from '../read-failure.ts';
import { TooOld } from './read-view.ts';
import { describe, meaningOf, type Refusal } from './refusal.ts';
import { Refused } from '../refused.ts';

/** Why there is no view: what a read threw. */
export function classifyFailure(error: unknown, node: AdminNode): ReadResult {
  if (error instanceof Refused) return failed(failures[meaningOf(error.answer)], describe(error.answer, node));
  // What gRPC alone answers to HTTP/1.1 is none.
  if (error instanceof HttpError && error.code === 'protocol')
    return failed(
      'invalid',
      `${error.message}. If etcd has --listen-client-http-urls, set spec.admin.port to that port`,
    );
  return error instanceof TooOld ? failed('unsupported', error.message) : classifyReadError(error);
}

const failures: Readonly<Record<Refusal, ReadFailure>> = {
  unauthorized: 'unauthorized',
  forbidden: 'forbidden',
  noGateway: 'unsupported',
  brokenGateway: 'tls',
  unavailable: 'unreachable',
  timeout: 'timeout',
  invalidArgument: 'invalid',
  other: 'invalid',
};
