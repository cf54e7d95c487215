import type { Exchange } from '../engine/exchange.ts';
import type { Network } from '../engine/network.ts';
import type { Seeded } from '../engine/seeded.ts';
import type { StartedPod } from '../kubernetes/workload.ts';
import type { ContactRecords } from '../store/oracle/contact-records.ts';
import type { Configuration } from '../store/raft/configuration.ts';
import { bootstrapEntry } from '../store/raft/disk.ts';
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
import { podsOf } from '../store/store-kind.ts';
import { addressOf } from './address.ts';
import { EtcdNode } from './etcd-node.ts';
import { deleteFaults, viewFaults } from '../store/admin/misbehaviour.ts';
import { paths } from './gateway/paths.ts';
import { identify } from './identify.ts';
import { MemberIds } from '../store/member-ids.ts';

export interface EtcdSettings extends StoreSettings {
  /** The root password. Undefined disables authentication. */
  readonly password: string | undefined;
  /** The pods in `--initial-cluster`. Every later pod is added as a member before it first starts. */
  readonly founders: readonly string[];
  /**
   * How a later pod's start script adds it. `voting`: as a voter. `learning`: as a learner. `learning first`: as a
   * learner that is promoted once it has caught up. `announced`: it waits for another client to add it.
   */
  readonly joins: 'voting' | 'learning' | 'learning first' | 'announced';
  /** Whether the start script of a removed member wipes its data and adds it again. */
  readonly addsRemoved: boolean;
  /**
   * Whether a pod without data starts as its existing member, as it does with only `--initial-cluster-state=existing`.
   */
  readonly startsAsExisting: boolean;
  /** Whether each member reports one connection too many to every peer, as it may after applying a snapshot. */
  readonly overcounts: boolean;
}

export const password = 'root-0123456789-0123456789-0123456789';

const defaults: EtcdSettings = {
  password,
  founders: [],
  joins: 'voting',
  addsRemoved: false,
  startsAsExisting: false,
  overcounts: false,
  leaves: false,
  leaveDelay: 1_000,
  bootDelay: [200, 1_200],
};

/** An etcd cluster. Models the member list, and the reads and changes of it. */
export class EtcdCluster extends StoreCluster<EtcdNode> {
  settings: EtcdSettings;
  readonly port = 2379;
  readonly deleteFaults = deleteFaults;
  readonly viewFaults = viewFaults;
  readonly records: ContactRecords = {
    areShownBy: ({ path }) => path.startsWith(paths.metrics),
    areDated: false,
    lastContact: (listener, speaker) => this.lastHeard(listener, speaker),
  };
  readonly ids: MemberIds;
  /** Every token that was issued. The operator must not leak any of them. */
  readonly tokens: string[] = [];
  #founders: Configuration | undefined;
  #founding: Entry | undefined;
  #twin: { readonly members: Configuration; readonly founding: Entry } | undefined;

  constructor(network: Network, random: Seeded, options: Partial<EtcdSettings> & ClusterHooks = {}) {
    const { log, ...settings } = options;
    super(network, random, etcdRaft, log === undefined ? {} : { log });
    this.settings = { ...defaults, ...settings };
    this.ids = new MemberIds(random.fork('ids'));
  }

  get secrets(): readonly string[] {
    return [password, ...this.tokens];
  }

  /** The initial configuration that all founders share. Their IDs are the same at every bootstrap. */
  get founding(): Entry {
    this.#founders ??= this.settings.founders.map((pod) => {
      return { suffrage: 'Voter', id: this.ids.next(pod), address: addressOf(pod) };
    });
    if (this.#founding === undefined || this.ledger.isExtinct(this.#founding.lineage))
      this.#founding = bootstrapEntry(this.#founders, this.nextLineage());
    return this.#founding;
  }

  /** Changes the root password, which invalidates all tokens. */
  changePassword(changed: string): void {
    this.settings = { ...this.settings, password: changed };
    for (const { admin } of this.nodes.values()) admin.tokens.forgetAll();
  }

  /** `etcdctl member add`, for a pod that has not started yet. */
  add(pod: string): void {
    this.leader?.raft.change({ kind: 'addVoter', id: this.ids.next(pod), address: addressOf(pod) }, () => {});
  }

  boot({ pod, runtime, disk, random, enter, exit }: Boot<EtcdNode>): void {
    const begin = (): void => enter(new EtcdNode(this, pod, { runtime, disk, random, exit }));
    const isRemoved = [...this.nodes.values()].some(({ removed }) => removed.has(disk.member ?? ''));
    if (isRemoved && this.settings.addsRemoved) disk.wipe();
    if (pod.flaw === 'stray' && disk.member === undefined) {
      disk.member = this.ids.next(pod.name);
      disk.bootstrap(disk.member, addressOf(pod.name), this.nextLineage());
      disk.appliedIndex = 1;
    }
    if (pod.flaw === 'twin' && disk.member === undefined && !this.#foundTwin(pod, disk)) return exit();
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

  isRead({ path }: Pick<Exchange, 'path'>): boolean {
    return path === paths.list || path === paths.status;
  }

  /** etcd reports only current connections, so a member counts as heard only if it was connected the whole time. */
  override wasHeard(listener: string, speaker: string, from: number, to: number): boolean {
    return this.contacts.heardThroughout(listener, speaker, from, to);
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
   * A removed member exits as soon as a peer tells it so, after every start. It may have been partitioned or frozen at
   * the time of the removal.
   */
  expelRemoved(): void {
    const nodes = [...this.nodes.values()];
    for (const node of nodes) {
      const knowsOf = (other: EtcdNode): boolean =>
        other.runtime.isAwake && other.removed.has(node.id) && this.wire.isUp(other.raft.endpoint, node.raft.endpoint);
      if (nodes.some(knowsOf)) node.expel();
    }
  }

  protected override contactsChanged(): void {
    this.expelRemoved();
  }

  /**
   * `--initial-cluster-state=new` with three peers. etcd derives a founder's ID from its peer URL, so the twin lists the real
   * founders under their own IDs. False if the pod is not in the list.
   */
  #foundTwin({ name, statefulSet }: StartedPod, disk: Disk): boolean {
    if (this.#twin === undefined) {
      const { founders } = this.settings;
      const start = Number(founders[0]?.split('-').at(-1));
      const members = podsOf({ name: statefulSet, replicas: 3, start }).map((pod) => {
        const id = founders.includes(pod) ? pod : this.ids.next(pod);
        return { suffrage: 'Voter' as const, id, address: addressOf(pod) };
      });
      this.#twin = { members, founding: bootstrapEntry(members, this.nextLineage()) };
      this.ledger.twins.add(this.#twin.founding.lineage);
    }
    disk.member = this.#twin.members.find(({ address }) => address === addressOf(name))?.id;
    if (disk.member === undefined) return false;
    disk.initialize(this.#twin.founding);
    disk.appliedIndex = 1;
    return true;
  }
}
