import type { ReadFailure, ReadResult } from '../../membership/model/evidence.ts';
import { HttpError } from '../../ports/http-error.ts';
import type { AdminNode } from '../driver.ts';
import { classifyReadError, failed } from '../read-failure.ts';
import { UnsupportedVersion } from './read-view.ts';
import { describeResponse, type ErrorKind, errorKindOf } from './refusal.ts';
import { StatusError } from '../refused.ts';

/** Why there is no view: what a read threw. */
export function classifyFailure(error: unknown, node: AdminNode): ReadResult {
  if (error instanceof StatusError)
    return failed(failureByKind[errorKindOf(error.response)], describeResponse(error.response, node));
  // What gRPC alone answers to HTTP/1.1 is none.
  if (error instanceof HttpError && error.code === 'protocol')
    return failed(
      'invalid',
      `${error.message}. If etcd has --listen-client-http-urls, set spec.admin.port to that port`,
    );
  return error instanceof UnsupportedVersion ? failed('unsupported', error.message) : classifyReadError(error);
}

const failureByKind: Readonly<Record<ErrorKind, ReadFailure>> = {
  unauthorized: 'unauthorized',
  forbidden: 'forbidden',
  noGateway: 'unsupported',
  brokenGateway: 'tls',
  unavailable: 'unreachable',
  timeout: 'timeout',
  invalidArgument: 'invalid',
  other: 'invalid',
};
