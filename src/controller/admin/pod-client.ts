import type { HttpClient, HttpRequest } from '../../ports/http.ts';

/**
 * `client` for the pod with this UID: a connection or TLS session is never reused for another pod at the same address.
 * `host` is sent as the Host header. With TLS, the server certificate must contain it.
 */
export function podClient(client: HttpClient, uid: string, host: string | undefined): HttpClient {
  const addressed = (request: HttpRequest): HttpRequest => ({
    ...request,
    peer: uid,
    ...(host !== undefined && { headers: { ...request.headers, host } }),
  });
  return {
    ...client,
    send: (request) => client.send(addressed(request)),
    sendNow: async (request, mayStillSend) => client.sendNow(addressed(request), mayStillSend),
    stream: async (request) => client.stream(addressed(request)),
    close: async () => client.close(),
  };
}
