import type { Exchange } from '../engine/exchange.ts';
import type { Network } from '../engine/network.ts';
import type { Seeded } from '../engine/seeded.ts';
import { deleteFaults, viewFaults } from '../store/admin/misbehaviour.ts';
import { MemberIds } from '../store/member-ids.ts';
import type { ContactRecords } from '../store/oracle/contact-records.ts';
import { hashicorpRaft, type Library } from '../store/raft/library.ts';
import { type Boot, type ClusterHooks, StoreCluster, type StoreSettings } from '../store/store-cluster.ts';
import { paths } from './responses.ts';
import { addressOf, VaultNode } from './vault-node.ts';

export interface VaultSettings extends StoreSettings {
  /** The pods that the store starts with. The first is initialized, and the others vote as soon as they join. */
  readonly founders: readonly string[];
  /** `performance_multiplier`, which scales Raft's timeouts. Vault's default is 5. */
  readonly multiplier: number;
}

export const token = 'hvs.0123456789-0123456789-0123456789';

const defaults: VaultSettings = {
  founders: [],
  multiplier: 1,
  leaves: false,
  leaveDelay: 1_000,
  bootDelay: [200, 1_200],
};

/** A store that gives only inferred evidence: no term, no linearizable read, and a configuration only at the active node. */
export class VaultCluster extends StoreCluster<VaultNode> {
  settings: VaultSettings;
  readonly port = 8200;
  /** One read of a standby takes up to eight requests. */
  override readonly requestLimit = 900;
  readonly secrets = [token];
  readonly deleteFaults = deleteFaults;
  readonly viewFaults = viewFaults;
  readonly records: ContactRecords = {
    areShownBy: ({ path }) => path === paths.autopilot,
    areDated: true,
    lastContact: (listener, speaker) => {
      const node = this.nodes.get(listener);
      return node?.faults.settings.autopilotOmits === speaker ? undefined : node?.echoes.get(speaker)?.at;
    },
  };
  readonly ids: MemberIds;
  /** Pods that stay sealed when they start. */
  readonly sealed = new Set<string>();
  /** Members that have seen their own removal, committed or not. They can never be unsealed again. */
  readonly markedRemoved = new Set<string>();
  /** The last active node that each member knew of, which it persists on its volume. */
  readonly lastActive = new Map<string, string>();
  readonly #echoes: { readonly listener: string; readonly speaker: string; readonly at: number }[] = [];

  constructor(network: Network, random: Seeded, options: Partial<VaultSettings> & ClusterHooks) {
    const { log, ...own } = options;
    const settings = { ...defaults, ...own };
    super(network, random, libraryOf(settings.multiplier), log === undefined ? {} : { log });
    this.settings = settings;
    this.ids = new MemberIds(random.fork('ids'));
  }

  boot({ pod, runtime, disk, random, enter }: Boot<VaultNode>): void {
    disk.member ??= this.ids.next(pod.name);
    const [first] = this.settings.founders;
    if (disk.member === first) disk.bootstrap(disk.member, addressOf(pod.name), 1);
    enter(new VaultNode(this, pod, { runtime, disk, random }));
  }

  removalIn({ path, body = '{}' }: Pick<Exchange, 'path' | 'body'>): string | undefined {
    if (path !== paths.remove) return undefined;
    const { server_id: id = '' } = JSON.parse(body) as { readonly server_id?: string };
    return this.ids.memberShownAs(id) ?? id;
  }

  isRead({ path }: Pick<Exchange, 'path'>): boolean {
    return path === paths.leader;
  }

  echoed(listener: VaultNode, speaker: VaultNode): void {
    this.#echoes.push({ listener: listener.name, speaker: speaker.id, at: this.now });
  }

  /** Autopilot knows only the heartbeats of the forwarding connection, and shows each for 10 s. */
  override wasHeard(listener: string, speaker: string, from: number, to: number): boolean {
    return this.#echoes.some(
      (echo) => echo.listener === listener && echo.speaker === speaker && echo.at <= from && echo.at >= to - 9_000,
    );
  }

  override podOf(id: string): string {
    return this.ids.podOf(id);
  }

  override shownId(id: string): string {
    return this.ids.shown(id);
  }

  override readable<Written>(written: Written): Written {
    return this.ids.readable(written);
  }
}

function libraryOf(multiplier: number): Library {
  const timeout = 1_000 * multiplier;
  const timeouts = { heartbeatTimeout: timeout, electionTimeout: timeout, leaderLease: timeout / 2 };
  return { ...hashicorpRaft, ...timeouts, heartbeatPeriod: timeout * 0.15, hasPreVote: true };
}
