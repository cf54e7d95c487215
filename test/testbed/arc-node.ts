import { ARC_PORTS } from './arc-cluster.ts';
import { verifyingAgent } from './verifying-agent.ts';

const DEADLINE = 5_000;

export interface ArcAccess {
  readonly scheme?: 'http' | 'https';
  readonly port?: number;
  readonly token?: string;
  /** Default: any certificate is accepted. */
  readonly ca?: string;
}

export interface ArcResponse {
  readonly status: number;
  readonly body: unknown;
}

/** One entry of a node's Raft configuration. */
export interface ArcMember {
  readonly suffrage: string;
  readonly id: string;
  readonly address: string;
}

/** A client for one `arcd`, so that tests can read its state independently of the operator. */
export class ArcNode {
  readonly #address: string;
  readonly #origin: string;
  readonly #access: ArcAccess;

  constructor(address: string, access: ArcAccess = {}) {
    this.#address = address;
    this.#origin = `${access.scheme ?? 'http'}://${address}:${access.port ?? ARC_PORTS.http}`;
    this.#access = access;
  }

  get(path: string): Promise<ArcResponse> {
    return send(this.#origin, 'GET', path, this.#access);
  }

  /** Only the leader removes the member. */
  remove(id: string): Promise<ArcResponse> {
    return send(this.#origin, 'DELETE', `/api/v1/cluster/nodes/${id}`, this.#access);
  }

  /** This node's latest configuration, committed or not, sorted by ID. */
  async members(): Promise<readonly ArcMember[]> {
    const { raft } = await this.#cluster();
    const text = raft.stats?.['latest_configuration'] ?? '';
    const found = text.matchAll(/\{Suffrage:(\w+) ID:(\S+) Address:([^}]*)\}/g);
    const members = [...found].map(([, suffrage = '', id = '', address = '']) => ({ suffrage, id, address }));
    return members.toSorted((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }));
  }

  /** The IDs of the voters, sorted. */
  async voters(): Promise<readonly string[]> {
    return (await this.members()).filter(({ suffrage }) => suffrage === 'Voter').map(({ id }) => id);
  }

  /** The leader's ID according to this node, or empty if it knows none. */
  async leader(): Promise<string> {
    return (await this.#cluster()).raft.leader_id ?? '';
  }

  /** The node's current Raft term. */
  async term(): Promise<number> {
    return Number((await this.#cluster()).raft.stats?.['term']);
  }

  /** Replaces all faults of this node. Omitted faults are cleared. */
  async setFaults(faults: Readonly<Record<string, unknown>>): Promise<void> {
    await this.#control('PUT', '/faults', faults);
  }

  /** Drops Raft and coordinator traffic to and from these IDs, or all peers (`*`). No IDs heals the partition. */
  async partitionFrom(...peers: readonly string[]): Promise<void> {
    await this.#control('PUT', '/partition', { peers });
  }

  /** Sends the leave notices of a stopping node, but keeps running. */
  async leave(): Promise<void> {
    await this.#control('POST', '/leave');
  }

  /** Transfers leadership to this voter. */
  async transferLeadershipTo(id: string): Promise<void> {
    await this.#control('POST', `/step-down?to=${id}`);
  }

  /** Makes the leader step down. */
  async stepDown(): Promise<void> {
    await this.#control('POST', '/step-down');
  }

  async #cluster(): Promise<{ raft: { leader_id?: string; stats?: Readonly<Record<string, string>> } }> {
    const { status, body } = await this.get('/api/v1/cluster');
    if (status !== 200) throw new Error(`${this.#origin} returned ${status}: ${JSON.stringify(body)}`);
    return body as { raft: { leader_id?: string } };
  }

  async #control(method: 'PUT' | 'POST', path: string, body?: unknown): Promise<void> {
    const response = await send(`http://${this.#address}:${ARC_PORTS.control}`, method, path, {}, body);
    if (response.status >= 300)
      throw new Error(`${method} ${path}: ${response.status} ${JSON.stringify(response.body)}`);
  }
}

async function send(
  origin: string,
  method: 'GET' | 'PUT' | 'POST' | 'DELETE',
  path: string,
  { token, ca }: ArcAccess,
  content?: unknown,
): Promise<ArcResponse> {
  const { statusCode, body } = await verifyingAgent(ca).request({
    origin,
    method,
    path,
    // No keep-alive: a later request could hang on a connection to a frozen or killed pod.
    reset: true,
    headers: token === undefined ? {} : { authorization: `Bearer ${token}` },
    body: content === undefined ? null : JSON.stringify(content),
    signal: AbortSignal.timeout(DEADLINE),
  });
  const text = await body.text();
  return { status: statusCode, body: text === '' ? undefined : (JSON.parse(text) as unknown) };
}
