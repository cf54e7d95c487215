import type { Exchange } from '../engine/exchange.ts';
import type { Network } from '../engine/network.ts';
import type { Seeded } from '../engine/seeded.ts';
import type { Configuration } from '../store/raft/configuration.ts';
import { foundingEntry } from '../store/raft/disk.ts';
import type { Disk } from '../store/raft/disk.ts';
import type { Entry } from '../store/raft/entry.ts';
import { etcdRaft } from '../store/raft/library.ts';
import {
  type Admitted,
  type Boot,
  type ClusterHooks,
  StoreCluster,
  type StoreSettings,
} from '../store/store-cluster.ts';
import { addressOf } from './address.ts';
import { EtcdNode } from './etcd-node.ts';
import { deleteFaults, viewFaults } from '../store/admin/misbehaviour.ts';
import { paths } from './gateway/paths.ts';
import { identify } from './identify.ts';
import { MemberIds } from '../store/member-ids.ts';

export interface EtcdSettings extends StoreSettings {
  /** Of the user root; undefined: everybody may do everything. */
  readonly password: string | undefined;
  /** Which pods make the cluster together; each later one is added before its first start. */
  readonly founders: readonly string[];
  /**
   * Whether the start script of such a pod adds it without a vote, and whether it promotes it once it has the log; `announced`:
   * it waits until somebody else has added it.
   */
  readonly joins: 'voting' | 'learning' | 'learning first' | 'announced';
  /** Whether the start script of a pod whose member was removed throws its data away, and adds it again. */
  readonly addsRemoved: boolean;
  /** Whether a pod without data starts as the member that is listed for it: by `--initial-cluster-state=existing` alone. */
  readonly startsBlindly: boolean;
  /** Whether each member counts a connection too many to every other, as one may that has applied a snapshot. */
  readonly overcounts: boolean;
}

export const password = 'root-0123456789-0123456789-0123456789';

const usual: EtcdSettings = {
  password,
  founders: [],
  joins: 'voting',
  addsRemoved: false,
  startsBlindly: false,
  overcounts: false,
  leaves: false,
  leaveDelay: 1_000,
  bootDelay: [200, 1_200],
};

/** A cluster of etcd members, by their real ways as far as a member list, its readers and its changes go. */
export class EtcdCluster extends StoreCluster<EtcdNode> {
  settings: EtcdSettings;
  readonly port = 2379;
  readonly deleteFaults = deleteFaults;
  readonly viewFaults = viewFaults;
  readonly ids: MemberIds;
  /** Tokens that were ever given: nobody may tell them. */
  readonly tokens: string[] = [];
  #founders: Configuration | undefined;
  #founding: Entry | undefined;

  constructor(network: Network, random: Seeded, options: Partial<EtcdSettings> & ClusterHooks = {}) {
    const { tell, ...settings } = options;
    super(network, random, etcdRaft, tell === undefined ? {} : { tell });
    this.settings = { ...usual, ...settings };
    this.ids = new MemberIds(random.fork('ids'));
  }

  get secrets(): readonly string[] {
    return [password, ...this.tokens];
  }

  /** What all founders begin with; their ids are the same each time. */
  get founding(): Entry {
    this.#founders ??= this.settings.founders.map((pod) => {
      return { suffrage: 'Voter', id: this.ids.next(pod), address: addressOf(pod) };
    });
    if (this.#founding === undefined || this.ledger.isExtinct(this.#founding.lineage))
      this.#founding = foundingEntry(this.#founders, this.nextLineage());
    return this.#founding;
  }

  /** The user root has another password: whoever has signed in before has to do so again. */
  changePassword(changed: string): void {
    this.settings = { ...this.settings, password: changed };
    for (const { admin } of this.nodes.values()) admin.tokens.forgetAll();
  }

  /** `etcdctl member add`: who it is for has yet to start. */
  add(pod: string): void {
    this.leader?.raft.change({ kind: 'addVoter', id: this.ids.next(pod), address: addressOf(pod) }, () => {});
  }

  boot({ pod, runtime, disk, chance, enter, exit }: Boot<EtcdNode>): void {
    const begin = (): void => enter(new EtcdNode(this, pod, { runtime, disk, chance, exit }));
    const isRemoved = [...this.nodes.values()].some(({ removed }) => removed.has(disk.member ?? ''));
    if (isRemoved && this.settings.addsRemoved) disk.wipe();
    if (pod.flaw === 'stray' && disk.member === undefined) {
      disk.member = this.ids.next(pod.name);
      disk.bootstrap(disk.member, addressOf(pod.name), this.nextLineage());
      disk.appliedIndex = 1;
    }
    if (disk.member === undefined) identify(this, pod, { runtime, disk, begin, exit });
    else begin();
  }

  removalIn({ path, body = '{}' }: Pick<Exchange, 'path' | 'body'>): string | undefined {
    if (path !== paths.remove) return undefined;
    const { ID = '' } = JSON.parse(body) as { readonly ID?: string };
    return this.ids.memberOf(ID) ?? ID;
  }

  override admissionIn({ path, body = '{}' }: Pick<Exchange, 'path' | 'body'>): Admitted | undefined {
    const { peerURLs, ID = '' } = JSON.parse(body) as { readonly peerURLs?: readonly string[]; readonly ID?: string };
    if (path === paths.add) return { pod: /\/\/([^.]+)/.exec(peerURLs?.[0] ?? '')?.[1] ?? '' };
    const member = path === paths.promote ? (this.ids.memberOf(ID) ?? ID) : undefined;
    return member === undefined ? undefined : { pod: this.podOf(member), member };
  }

  /** The data of a member, whether its process runs or not. */
  diskOf(member: string): Disk | undefined {
    return this.disks.find((disk) => disk.member === member);
  }

  isLook({ path }: Pick<Exchange, 'path'>): boolean {
    return path === paths.list || path === paths.status;
  }

  /** It tells who is connected, and nothing of what was: only who was so all the time had to be seen. */
  override wasHeard(listener: string, speaker: string, from: number, to: number): boolean {
    return this.hearing.heardThroughout(listener, speaker, from, to);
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

  /**
   * Who was removed and hears so from a member ends by itself, each time it is started. It may have been cut off when it
   * happened, or asleep.
   */
  expelRemoved(): void {
    const nodes = [...this.nodes.values()];
    for (const node of nodes) {
      const knowsOf = (other: EtcdNode): boolean =>
        other.runtime.isAwake && other.removed.has(node.id) && this.wire.isUp(other.raft.station, node.raft.station);
      if (nodes.some(knowsOf)) node.expel();
    }
  }

  protected override contactsChanged(): void {
    this.expelRemoved();
  }
}
