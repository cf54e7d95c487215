import type { Handshake, HttpClient, HttpRequest } from '../../ports/http.ts';
import type { CertificateWatch, WatchedPod } from './certificate-watch.ts';
import type { ExplainTimeout } from './cpu-shortage.ts';

/**
 * `client` for the pod with this UID: a connection or TLS session is never reused for another pod at the same address.
 * `host` is sent as the Host header. With TLS, the server certificate must contain it.
 */
export function podClient(
  client: HttpClient,
  uid: string,
  host: string | undefined,
  explain: ExplainTimeout,
  watch?: Watch,
): HttpClient {
  const addressed = (request: HttpRequest): HttpRequest => ({
    ...request,
    ...watch?.(),
    peer: uid,
    ...(host !== undefined && { headers: { ...request.headers, host } }),
  });
  return {
    ...client,
    send: (request) => explain(() => client.send(addressed(request))),
    sendNow: async (request, mayStillSend) => explain(() => client.sendNow(addressed(request), mayStillSend)),
    stream: async (request) => explain(() => client.stream(addressed(request))),
    close: async () => client.close(),
  };
}

/** The fields of a request by which its handshake is repeated when that is due, and recorded. */
type Watch = () => Pick<HttpRequest, 'needsHandshake' | 'onHandshake'>;

export function watching(certificates: CertificateWatch, pod: WatchedPod, port: number): Watch {
  const onHandshake = (handshake: Handshake) => certificates.recordHandshake(pod, port, handshake);
  return () => ({ needsHandshake: certificates.takeHandshake(pod, port), onHandshake });
}
