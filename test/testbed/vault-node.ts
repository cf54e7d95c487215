import { requestJson } from './request-json.ts';
import { nameIn, VAULT_PORTS, type VaultServer } from './vault-cluster.ts';
import { verifyingAgent } from './verifying-agent.ts';

export interface VaultAccess {
  readonly scheme: 'http' | 'https';
  readonly token: string;
  /** Default: any certificate is accepted. */
  readonly ca?: string;
}

/** A client for one Vault server, so that tests can read its state independently of the operator. */
export class VaultNode {
  readonly #address: string;
  readonly #access: VaultAccess;

  constructor(address: string, access: VaultAccess) {
    this.#address = address;
    this.#access = access;
  }

  /** The response to a request below `/v1/`, which a standby may forward. Throws unless it is a success. */
  async call<Body = unknown>(method: 'GET' | 'POST' | 'DELETE', path: string, content?: unknown): Promise<Body> {
    const { scheme, token, ca } = this.#access;
    const { statusCode, body } = await verifyingAgent(ca).request({
      origin: `${scheme}://${this.#address}:${VAULT_PORTS.api}`,
      method,
      path: `/v1/${path}`,
      reset: true,
      headers: token === '' ? {} : { 'x-vault-token': token },
      body: content === undefined ? null : JSON.stringify(content),
      signal: AbortSignal.timeout(path === 'sys/init' ? 60_000 : 10_000),
    });
    const text = await body.text();
    if (statusCode >= 300) throw new Error(`${path} at ${this.#address}: HTTP ${statusCode} ${text}`);
    return JSON.parse(text || '{}') as Body;
  }

  /** As the active node lists them. */
  async servers(): Promise<readonly VaultServer[]> {
    const path = 'sys/storage/raft/configuration';
    return (await this.call<{ data: { config: { servers: VaultServer[] } } }>('GET', path)).data.config.servers;
  }

  async voters(): Promise<readonly string[]> {
    return (await this.servers()).filter(({ voter }) => voter).map(({ address }) => nameIn(address));
  }

  /** The pod that serves this node's requests. `sys/leader` would keep naming a dead one. */
  async leader(): Promise<string> {
    const active = (await this.servers()).find(({ leader }) => leader);
    return nameIn(active?.address ?? '');
  }

  async transferLeadershipTo(): Promise<void> {
    throw new Error('Vault cannot transfer leadership to a given node');
  }

  /** Replaces the faults that the front injects into removals. */
  async setFaults(faults: Readonly<Record<string, unknown>>): Promise<void> {
    await requestJson(`http://${this.#address}:${VAULT_PORTS.front}`, 'PUT', '/faults', { content: faults });
  }
}
