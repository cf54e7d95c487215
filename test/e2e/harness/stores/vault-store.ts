import { setTimeout as sleep } from 'node:timers/promises';
import type { Manifest } from '../../../testbed/kube-object.ts';
import { nameIn, vaultCluster, type VaultSet } from '../../../testbed/vault-cluster.ts';
import { VaultNode } from '../../../testbed/vault-node.ts';
import { configureVault, initializeVault, unsealVault } from '../../../testbed/vault-setup.ts';
import { waitUntil } from '../../../testbed/wait-until.ts';
import type { MemberNames } from './member-names.ts';
import { repeated } from '../traffic/repeated.ts';
import type { Scene } from '../scene.ts';
import { Store, type StoreOptions } from './store.ts';
import { VaultSecrets } from '../traffic/vault-secrets.ts';

/** The token that every Vault of a scene accepts, with the policy of the store page, and its Secret. */
export const operatorToken = {
  secret: 'vault-operator',
  policy: 'raftcluster-operator',
  id: 'canary-vault-0123456789',
};

const waitOptions = { timeout: 120_000, interval: 250 };

type Host = Pick<Scene, 'suite' | 'namespace' | 'onCleanup' | 'keepSecret'>;

export function asVault(store: Store): VaultStore {
  if (store instanceof VaultStore) return store;
  throw new Error('this scenario needs Vault');
}

/** One StatefulSet of real Vault pods: initialized, unsealed whenever a pod starts, and written to throughout. */
export class VaultStore extends Store {
  /** Pods that are left sealed. */
  readonly keptSealed = new Set<string>();
  readonly #scene: Host;
  readonly #names: MemberNames;
  /** When each process is sent the unseal key again, by process ID. */
  readonly #unsealAt = new Map<number | undefined, number>();
  #keys = { rootToken: '', unsealKey: '' };
  #secrets: VaultSecrets | undefined;

  constructor(scene: Host, options: StoreOptions, names: MemberNames) {
    super(scene.suite, scene.namespace, options);
    this.#scene = scene;
    this.#names = names;
  }

  /** Resolves when every pod is a voter. */
  override async start(replicas: number): Promise<void> {
    await this.create(replicas);
    await this.#initialize();
    await this.allReady(replicas);
    await this.everyNodeLists(Array.from({ length: replicas }, (_, ordinal) => `${this.name}-${ordinal}`));
    const servers = await this.at(`${this.name}-0`).servers();
    this.#names.learn(servers.map(({ node_id, address }) => ({ id: node_id, name: nameIn(address) })));
    this.#secrets = new VaultSecrets(this.#scene, () => this.running.map(({ address }) => this.nodeAt(address)));
    await this.#secrets.write();
  }

  get scheme(): 'http' | 'https' {
    return this.options.vault?.tlsFolder === undefined ? 'http' : 'https';
  }

  /** The node of this pod, with the root token. */
  at(pod: string): VaultNode {
    return this.nodeAt(this.#process(pod).address);
  }

  /** SIGHUP to every pod. */
  reload(): void {
    for (const { pid } of this.running) if (pid !== undefined) process.kill(pid, 'SIGHUP');
  }

  /** Seals the pod by restarting it, until it leaves `keptSealed`. */
  async seal(pod: string): Promise<void> {
    this.keptSealed.add(pod);
    await this.crash(pod);
  }

  measurePause(): ReturnType<VaultSecrets['measurePause']> {
    if (!this.#secrets) throw new Error('the store has not started');
    return this.#secrets.measurePause(this.#scene);
  }

  /** From now on the store is idle. */
  async stopWriting(): Promise<void> {
    await this.#secrets?.stop();
  }

  override async verifyData(): Promise<void> {
    await this.#secrets?.verify();
  }

  /** A node that steps down picks the first standby with the longest log, so the target's rivals miss a write. */
  override async leadBy(name: string): Promise<void> {
    const { agent } = this.#scene.suite.bed;
    for (let attempts = 0, leader = await this.leader(); leader !== name; leader = await this.leader()) {
      if (++attempts > 10) throw new Error(`${name} did not become the active node after 10 step-downs`);
      const others = this.running
        .map(({ key }) => key)
        .filter((key) => ![name, leader].some((pod) => key === this.pod(pod)));
      const rivals = others.toSorted().slice(0, Math.floor((this.running.length - 1) / 2));
      for (const key of rivals) agent.freeze(key);
      try {
        await this.at(leader).call('POST', 'secret/leadership', { value: name });
        await this.at(leader).call('POST', 'sys/step-down');
        await waitUntil(`a successor of ${leader}`, waitOptions, async () => (await this.at(name).leader()) !== leader);
      } finally {
        for (const key of rivals) agent.thaw(key);
      }
    }
  }

  protected override manifests(size: Pick<VaultSet, 'namespace' | 'name' | 'replicas'>): readonly Manifest[] {
    return vaultCluster({ ...this.options.vault, ...size });
  }

  protected override nodeAt(address: string): VaultNode {
    return new VaultNode(address, { scheme: this.scheme, token: this.#keys.rootToken });
  }

  async #initialize(): Promise<void> {
    const first = `${this.name}-0`;
    await waitUntil(`${first} to listen`, waitOptions, () => this.at(first).call('GET', 'sys/seal-status'));
    this.#keys = await initializeVault(this.at(first));
    repeated(this.#scene, () => this.#unsealAll());
    await waitUntil(`${first} to be active`, waitOptions, async () => (await this.at(first).leader()) === first);
    await configureVault(this.at(first), operatorToken);
    const { id, secret } = operatorToken;
    this.#scene.keepSecret(id);
    const metadata = { name: secret, namespace: this.#scene.namespace };
    await this.#scene.suite.bed.kube.apply([{ apiVersion: 'v1', kind: 'Secret', metadata, stringData: { token: id } }]);
  }

  async #unsealAll(): Promise<void> {
    const kept = new Set([...this.keptSealed].map((pod) => this.pod(pod)));
    const due = this.running.filter(({ key, pid }) => (this.#unsealAt.get(pid) ?? 0) <= Date.now() && !kept.has(key));
    await Promise.allSettled(
      due.map(async ({ address, pid }) => {
        this.#unsealAt.set(pid, await unsealVault(this.nodeAt(address), this.#keys.unsealKey));
      }),
    );
    await sleep(500);
  }

  #process(pod: string) {
    const found = this.running.find(({ key }) => key === this.pod(pod));
    if (!found) throw new Error(`no process runs for ${pod}`);
    return found;
  }
}
