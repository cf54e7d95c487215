import type { HttpClient, HttpRequest, HttpResponse, HttpStream, NotSent } from '../../src/ports/http.ts';

/** An `HttpClient` that answers as `play` says and remembers what it was asked. */
export class FakeHttp implements HttpClient {
  readonly sent: HttpRequest[] = [];
  readonly #play: (request: HttpRequest) => HttpResponse | Error;

  constructor(play: (request: HttpRequest) => HttpResponse | Error) {
    this.#play = play;
  }

  get paths(): readonly string[] {
    return this.sent.map(({ path }) => path);
  }

  async send(request: HttpRequest): Promise<HttpResponse> {
    this.sent.push(request);
    const answer = this.#play(request);
    if (answer instanceof Error) throw answer;
    return answer;
  }

  async sendNow(request: HttpRequest, mayStillSend: () => boolean): Promise<HttpResponse | NotSent> {
    return mayStillSend() ? this.send(request) : { notSent: 'tooLate' };
  }

  async stream(): Promise<HttpStream> {
    throw new Error('a driver streams nothing');
  }

  async close(): Promise<void> {}
}
