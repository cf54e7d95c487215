import type { ReadFailure, ReadResult } from '../membership/model/evidence.ts';
import { HttpError, type HttpErrorCode, type TlsProblem } from '../ports/http-error.ts';
import { describeError } from './describe-failure.ts';
import { InvalidResponse } from './invalid-answer.ts';

export function failed(failure: ReadFailure, message: string): ReadResult & { readonly kind: 'failed' } {
  return { kind: 'failed', failure, message };
}

/** Why no answer came, or none that can be read. */
export function classifyReadError(error: unknown): ReadResult & { readonly kind: 'failed' } {
  if (error instanceof InvalidResponse) return failed('invalid', error.message);
  if (!(error instanceof HttpError)) return failed('unreachable', describeError(error));
  const advice = error.tlsProblem ? tlsAdvice[error.tlsProblem] : error.code === 'reset' ? resetCauses : undefined;
  return failed(failureByCode[error.code], advice === undefined ? error.message : `${error.message}. ${advice}`);
}

/** A sidecar with strict mTLS closes connections from outside its mesh without a response. */
const resetCauses = 'The process may have restarted, or a service mesh may require its own mTLS';

const tlsAdvice: Readonly<Record<TlsProblem, string>> = {
  mayRequireTls: `If the store uses TLS, set spec.admin.scheme to HTTPS. ${resetCauses}`,
  notTls: 'Set spec.admin.scheme to HTTP',
  unknownCa: "Set spec.admin.caSecretRef to the CA that signed the store's certificate",
  wrongServerName: "Set spec.admin.serverName to a name in the store's certificate ({pod} stands for the pod name)",
  serverCertificateExpired: "Renew the store's certificate",
  clientCertificateMissing: 'Set spec.admin.clientCertificateSecretRef',
  clientCertificateRejected:
    'Set spec.admin.clientCertificateSecretRef to a valid certificate from a CA the store trusts',
  clientCertificateUnreadable:
    'Check the certificate and private key in the Secret of spec.admin.clientCertificateSecretRef',
};

const failureByCode: Readonly<Record<HttpErrorCode, ReadFailure>> = {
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
