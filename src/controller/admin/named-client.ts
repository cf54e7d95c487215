import type { HttpClient, HttpRequest } from '../../ports/http.ts';

/** `client`, for a pod that is reached by address and asked as `name`; with TLS its certificate must be for that. */
export function namedClient(client: HttpClient, name: string): HttpClient {
  const named = (request: HttpRequest): HttpRequest => ({ ...request, headers: { ...request.headers, host: name } });
  return {
    send: (request) => client.send(named(request)),
    sendNow: async (request, mayStillSend) => client.sendNow(named(request), mayStillSend),
    stream: async (request) => client.stream(named(request)),
    close: async () => client.close(),
  };
}
