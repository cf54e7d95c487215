import { setTimeout as sleep } from 'node:timers/promises';

import type { Manifest } from '../../testbed/kube-object.ts';
import type { RunningPod } from '../../testbed/node-agent/agent.ts';
import type { PodKey } from '../../testbed/node-agent/pod.ts';
import { nameIn, VAULT_PORTS, vaultCluster } from '../../testbed/vault-cluster.ts';
import { VaultNode } from '../../testbed/vault-node.ts';
import { configureVault, initializeVault, unsealVault, type VaultKeys } from '../../testbed/vault-setup.ts';
import type { Site, Store } from '../../twins/stores/store.ts';
import { Certificates } from './certificates.ts';
import type { MatrixStore, StoreOptions } from './store.ts';

const TLS = '/vault/tls';
const TOKEN = { id: 'old-token', policy: 'raftcluster-operator' };
/** Milliseconds. */
const UNSEAL_INTERVAL = 500;

/** Real Vault with the chart's random node IDs. Every pod is unsealed when it starts, as with auto-unseal. */
export class Vault implements MatrixStore {
  readonly secret = 'vault-operator';
  readonly setting = { name: 'VAULT_LOG_LEVEL', value: 'warn' };
  readonly collections = ['keys'];
  readonly voters = ['vault-0', 'vault-1', 'vault-2'] as const;
  readonly database = 'vault.db';
  readonly reloads = true;
  readonly certificates: Certificates;
  readonly probes: Store['probes'];
  readonly spec: object;
  /** Pods that are not sent the unseal key. */
  readonly leftSealed = new Set<PodKey>();
  readonly #site: Site;
  readonly #hasTls: boolean;
  /** When each process may be sent the unseal key again, by process ID. */
  readonly #unsealAt = new Map<number | undefined, number>();
  #keys: VaultKeys | undefined;
  #isConfigured = false;
  #isClosed = false;

  constructor(site: Site, { tls = false }: StoreOptions) {
    this.#site = site;
    this.#hasTls = tls;
    this.certificates = new Certificates('vault-tls', `*.vault-internal.${site.namespace}.svc.cluster.local`);
    const scheme = tls ? 'HTTPS' : 'HTTP';
    // As in the chart, a pod is Ready once it is unsealed.
    const probe = { path: '/v1/sys/health?standbyok=true&haunhealthycode=204', port: VAULT_PORTS.api, scheme } as const;
    this.probes = { process: probe, cluster: probe };
    const admin = { scheme, tokenSecretRef: { name: this.secret }, ...(tls && this.certificates.admin) };
    this.spec = { store: { type: 'Vault' }, admin };
    void this.#keepUnsealed();
  }

  manifests(): readonly Manifest[] {
    const { namespace } = this.#site;
    const { replicas, template, credentials } = this.#site.desired();
    const set = { namespace, name: 'vault', replicas, setNodeId: template === 'renaming' };
    const metadata = { name: this.secret, namespace };
    const token = { apiVersion: 'v1', kind: 'Secret', metadata, stringData: { token: `${credentials}-token` } };
    if (!this.#hasTls) return [token, ...vaultCluster(set)];
    const own = vaultCluster({ ...set, tlsFolder: TLS }).map((each) => this.certificates.mountIn(each, TLS));
    return this.certificates.addTo([token, ...own], namespace);
  }

  async prepare(): Promise<void> {
    if (!this.#isConfigured) throw new Error("the operator's token does not exist");
    const [pod] = this.#site.running();
    const voters = pod ? await this.nodeOf(pod).voters() : [];
    if (voters.length < this.voters.length) throw new Error(`the voters are only ${voters.join(', ')}`);
  }

  async write(pod: RunningPod, collection: string, id: string): Promise<void> {
    await this.nodeOf(pod).call('POST', `secret/${collection}/${id}`, { id });
  }

  async read(pod: RunningPod, collection: string): Promise<readonly string[]> {
    return (await this.nodeOf(pod).call<{ data: { keys: string[] } }>('GET', `secret/${collection}?list=true`)).data
      .keys;
  }

  nodeOf({ address }: RunningPod): VaultNode {
    const token = this.#keys?.rootToken ?? '';
    return new VaultNode(address, { token, scheme: 'http', ...(this.#hasTls && this.#tls) });
  }

  async remove(leader: RunningPod, member: string): Promise<void> {
    const node = this.nodeOf(leader);
    const server = (await node.servers()).find(({ address }) => nameIn(address) === member);
    if (server) await node.call('POST', 'sys/storage/raft/remove-peer', { server_id: server.node_id });
  }

  async close(): Promise<void> {
    this.#isClosed = true;
  }

  get #tls() {
    return { scheme: 'https', ca: this.certificates.current.ca } as const;
  }

  async #keepUnsealed(): Promise<void> {
    while (!this.#isClosed) {
      await sleep(UNSEAL_INTERVAL, undefined, { ref: false });
      await Promise.allSettled(this.#site.running().map((pod) => this.#unseal(pod)));
    }
  }

  /** The first pod is also initialized and configured, once. */
  async #unseal(pod: RunningPod): Promise<void> {
    const isFirst = pod.key.endsWith('-0');
    if (isFirst) this.#keys ??= await initializeVault(this.nodeOf(pod));
    if (!this.#keys || this.leftSealed.has(pod.key)) return;
    // Auto-unseal does not depend on the listener's certificate.
    const unverified = new VaultNode(pod.address, { token: '', scheme: this.#hasTls ? 'https' : 'http' });
    if ((this.#unsealAt.get(pod.pid) ?? 0) <= Date.now())
      this.#unsealAt.set(pod.pid, await unsealVault(unverified, this.#keys.unsealKey));
    if (isFirst && !this.#isConfigured) await this.#configure(this.nodeOf(pod));
  }

  /**
   * Vault revokes a token that is used before its lease is stored (`lookupInternal` in its `token_store.go`), and the
   * operator may already be sending this one. So only a later round, which finds the token, ends the attempts.
   */
  async #configure(root: VaultNode): Promise<void> {
    try {
      await root.call('POST', 'auth/token/lookup', { token: TOKEN.id });
      this.#isConfigured = true;
    } catch {
      await configureVault(root, TOKEN);
    }
  }
}
