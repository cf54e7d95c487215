import type { HttpRequest, HttpResponse } from '../../../src/ports/http.ts';
import { PlayedHttp } from '../played-http.ts';

export type Play = (
  path: string,
  asked: Readonly<Record<string, unknown>>,
  request: HttpRequest,
) => HttpResponse | Error;

/** One member of etcd as `play` has it, which remembers what it was asked. */
export class PlayedEtcd extends PlayedHttp {
  constructor(play: Play) {
    super((request) => play(request.path, JSON.parse(request.body ?? '{}') as Record<string, unknown>, request));
  }
}
