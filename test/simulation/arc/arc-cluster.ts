import type { Exchange } from '../engine/exchange.ts';
import type { Network } from '../engine/network.ts';
import type { Seeded } from '../engine/seeded.ts';
import type { StartedPod } from '../kubernetes/workload.ts';
import { deleteFaults, viewFaults } from '../store/faults.ts';
import type { ContactRecords } from '../store/oracle/contact-records.ts';
import { hashicorpRaft } from '../store/raft/library.ts';
import { type Boot, type ClusterHooks, StoreCluster, type StoreSettings } from '../store/store-cluster.ts';
import type { Tokens } from './admin/access.ts';
import { route } from './admin/router.ts';
import { ArcNode } from './arc-node.ts';
import { type Identity, identityOf } from './identity.ts';
import { heartbeatInterval, lastHeartbeat } from './peers/heartbeats.ts';

export interface ArcSettings extends StoreSettings {
  readonly clusterName: string;
  /** A: every role votes, and a removed live node rejoins. B: readers do not vote, and a process joins only once. */
  readonly generation: 'A' | 'B';
  readonly tokens: Tokens;
  /** Coordinator addresses to join through; a node skips its own. */
  readonly seeds: readonly string[];
  readonly identityOf: (pod: StartedPod) => Identity;
  /** Range of milliseconds before a node with existing data first tries to join. A node without data waits 200. */
  readonly firstJoinDelay: readonly [number, number];
}

export const adminToken = 'admin-0123456789-0123456789-0123456789';
export const readToken = 'reads-0123456789-0123456789-0123456789';

const defaults: ArcSettings = {
  clusterName: 'arc',
  generation: 'A',
  tokens: { isEnabled: true, admin: adminToken, read: readToken },
  seeds: [],
  identityOf,
  leaves: true,
  leaveDelay: 10_000,
  firstJoinDelay: [200, 3_000],
  bootDelay: [200, 1_200],
};

/** A cluster of Arc nodes. Apart from Raft, members track each other through coordinator heartbeats. */
export class ArcCluster extends StoreCluster<ArcNode> {
  settings: ArcSettings;
  readonly port = 8000;
  readonly secrets = [adminToken, readToken];
  readonly deleteFaults = deleteFaults;
  readonly viewFaults = viewFaults;
  /** The admin API shows coordinator heartbeats, and nothing of Raft's. */
  readonly records: ContactRecords = {
    areShownBy: ({ method, path }) => route(method, path).kind === 'view',
    areDated: false,
    lastContact: (listener, speaker) =>
      this.nodes.get(listener)?.registry.entries.get(speaker)?.heartbeats?.heardAt(this.now),
  };

  constructor(network: Network, random: Seeded, options: Partial<ArcSettings> & ClusterHooks = {}) {
    const { log, ...settings } = options;
    super(network, random, hashicorpRaft, log === undefined ? {} : { log });
    this.settings = { ...defaults, ...settings };
  }

  boot({ pod, runtime, disk, random, enter }: Boot<ArcNode>): void {
    const identity = { ...this.settings.identityOf(pod), ...(pod.flaw === 'stray' && { bootstraps: true }) };
    enter(new ArcNode(this, identity, runtime, disk, random));
  }

  removalIn({ method, path }: Pick<Exchange, 'method' | 'path'>): string | undefined {
    return method === 'DELETE' ? path.slice(path.lastIndexOf('/') + 1) : undefined;
  }

  isRead({ method }: Pick<Exchange, 'method'>): boolean {
    return method === 'GET';
  }

  /** Raft contact that began less than a heartbeat interval ago need not have shown yet. */
  override wasHeard(listener: string, speaker: string, from: number, to: number): boolean {
    const hasLasted = (at: number) => this.contacts.heardThroughout(listener, speaker, at - heartbeatInterval, at);
    if (hasLasted(from) || hasLasted(to)) return true;
    const heardAt = this.nodes.get(listener)?.registry.entries.get(speaker)?.heartbeats?.heardAt(to);
    return heardAt !== undefined && heardAt >= from && heardAt <= to;
  }

  override lastHeard(listener: string, speaker: string): number | undefined {
    const overRaft = super.lastHeard(listener, speaker);
    const byHeartbeat = this.records.lastContact(listener, speaker);
    return overRaft === undefined ? byHeartbeat : Math.max(overRaft, byHeartbeat ?? overRaft);
  }

  /** Resolves a coordinator address. */
  nodeAt(address: string): ArcNode | undefined {
    return this.nodeOf(this.wire.at(address.replace(/:9100$/, ':9200')));
  }

  /**
   * Updates which heartbeats reach which node. After a clock jump, `jumped` is the node and `skew` its previous skew.
   */
  updateHeartbeats(jumped?: ArcNode, skew = 0): void {
    for (const node of this.nodes.values()) {
      for (const [id, { heartbeats }] of node.registry.entries) {
        if (heartbeats === undefined) continue;
        const sender = this.#senderOf(id, node);
        if (sender === heartbeats.sender && node !== jumped) continue;
        const { sender: before, since } = heartbeats;
        if (before !== undefined)
          this.contacts.heardNowAndThen(node.name, id, since, this.now, (by) => lastHeartbeat(before, by));
        heartbeats.setSender(sender, this.now, node === jumped ? skew : node.skew);
      }
    }
  }

  protected override contactsChanged(): void {
    this.updateHeartbeats();
  }

  #senderOf(id: string, to: ArcNode): ArcNode | undefined {
    for (const from of this.nodes.values()) {
      if (from.id !== id || from === to || !from.registry.entries.has(to.id)) continue;
      if (!from.runtime.isAwake || !to.runtime.isAwake) continue;
      if (this.wire.isUp(from.raft.endpoint, to.raft.endpoint) && this.nodeAt(to.record.address) === to) return from;
    }
    return undefined;
  }
}
