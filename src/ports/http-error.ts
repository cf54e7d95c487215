/** Why no answer arrived. Whether the request had an effect is unknown for every code but `unresolved`, `refused` and `tls`. */
export type HttpErrorCode =
  | 'unresolved'
  | 'refused'
  | 'tls'
  | 'timeout'
  | 'reset'
  | 'tooLarge'
  | 'protocol'
  | 'aborted'
  | 'closed';

/** What is wrong with the TLS settings. `mayRequireTls`: a plain connection was closed, as a TLS server would close it. */
export type TlsProblem =
  | 'mayRequireTls'
  | 'notTls'
  | 'unknownCa'
  | 'wrongServerName'
  | 'serverCertificateExpired'
  | 'clientCertificateMissing'
  | 'clientCertificateRejected'
  | 'clientCertificateUnreadable';

/** The only error that an `HttpClient` throws. Its message names the origin and what to look at, never a header or a body. */
export class HttpError extends Error {
  override readonly name = 'HttpError';
  readonly code: HttpErrorCode;
  readonly tlsProblem: TlsProblem | undefined;

  constructor(code: HttpErrorCode, message: string, cause?: unknown, tlsProblem?: TlsProblem) {
    super(message, { cause });
    this.code = code;
    this.tlsProblem = tlsProblem;
  }
}
