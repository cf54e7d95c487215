import { type ProxiedResponse, type ProxiedRequest, relay, type Upstream } from '../front/upstream.ts';

/** A client for this pod's Weaviate, on its unique port. */
export class Server implements Upstream {
  readonly removal = { path: '/v1/cluster/remove', status: 200 };
  readonly #origin: string;
  readonly #headers: ProxiedRequest['headers'];

  /** `pair` is `user:password` for the cluster API. */
  constructor(origin: string, pair: string) {
    this.#origin = origin;
    this.#headers = pair === ':' ? {} : { authorization: `Basic ${Buffer.from(pair).toString('base64')}` };
  }

  forward(proxied: ProxiedRequest): Promise<ProxiedResponse> {
    return relay(this.#origin, proxied);
  }

  async describe(removal: ProxiedRequest): ReturnType<Upstream['describe']> {
    const { node: member } = JSON.parse(String(removal.body)) as { readonly node: string };
    const { body } = await this.forward({ method: 'GET', path: '/nodes/statistics', headers: this.#headers });
    const { name, leaderId } = JSON.parse(body.toString()) as { readonly name: string; readonly leaderId: string };
    return { member, node: name, isLeader: name === leaderId };
  }
}
