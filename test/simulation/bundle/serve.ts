import type { HttpServer } from '../../ports/http-server.ts';
import type { Host, IncomingRequest } from '../engine/host.ts';

/** Passes the requests of a real server to simulated hosts. `hostAt` takes the value of the Host header. */
export function serve(server: HttpServer, hostAt: (authority: string) => Host | undefined): void {
  server.handler = (request, response) => {
    const reset = (): void => void response.destroy();
    const host = hostAt(request.headers.host ?? '');
    if (host === undefined) return reset();
    const json = { 'content-type': 'application/json' };
    host.receive({
      method: request.method as IncomingRequest['method'],
      path: request.url ?? '',
      headers: request.headers as IncomingRequest['headers'],
      body: server.received.at(-1)?.body || undefined,
      from: 'operator',
      respond: (status, body, headers) => {
        response.writeHead(status, { ...json, ...headers }).end(typeof body === 'string' ? body : JSON.stringify(body));
      },
      stream: (status) => {
        response.writeHead(status, json).flushHeaders();
        return {
          write: (text) => void (response.writableEnded || response.write(text)),
          end: () => void response.end(),
          reset,
        };
      },
      reset,
      onDisconnect: (action) => void response.once('close', () => response.writableEnded || action()),
    });
  };
}
