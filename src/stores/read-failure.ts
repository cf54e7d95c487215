import type { ReadFailure, ReadResult } from '../membership/model/evidence.ts';
import { HttpError, type HttpErrorCode } from '../ports/http-error.ts';
import { describeFailure } from './describe-failure.ts';
import { InvalidAnswer } from './invalid-answer.ts';

export function failed(failure: ReadFailure, message: string): ReadResult & { readonly kind: 'failed' } {
  return { kind: 'failed', failure, message };
}

/** Why no answer came, or none that can be read. */
export function classifyReadError(error: unknown): ReadResult & { readonly kind: 'failed' } {
  if (error instanceof InvalidAnswer) return failed('invalid', error.message);
  if (!(error instanceof HttpError)) return failed('unreachable', describeFailure(error));
  return failed(failures[error.code], error.code === 'reset' ? `${error.message}${mesh}` : error.message);
}

/** A pod in a mesh with strict mTLS ends a connection from outside of it without a word. */
const mesh = ', or a service mesh refuses connections without its mTLS';

const failures: Readonly<Record<HttpErrorCode, ReadFailure>> = {
  unresolved: 'unreachable',
  refused: 'unreachable',
  reset: 'unreachable',
  aborted: 'unreachable',
  closed: 'unreachable',
  timeout: 'timeout',
  tls: 'tls',
  tooLarge: 'invalid',
  protocol: 'invalid',
};
