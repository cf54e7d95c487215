import type { HttpRequest, HttpResponse } from '../../../src/ports/http.ts';
import { FakeHttp } from '../fake-http.ts';

export type Handler = (
  path: string,
  asked: Readonly<Record<string, unknown>>,
  request: HttpRequest,
) => HttpResponse | Error;

/** One member of etcd as `play` has it, which remembers what it was asked. */
export class FakeEtcd extends FakeHttp {
  constructor(play: Handler) {
    super((request) => play(request.path, JSON.parse(request.body ?? '{}') as Record<string, unknown>, request));
  }
}
