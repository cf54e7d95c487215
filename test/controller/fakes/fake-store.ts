import type {
  DataPlacement,
  Member,
  ReadResult,
  RemovalResponse,
  View,
} from '../../../src/membership/model/evidence.ts';
import type { HttpClient, HttpClientOptions } from '../../../src/ports/http.ts';
import type {
  AdminNode,
  LearnerChangeResult,
  RemovalPermission,
  StoreDriver,
} from '../../../src/stores/common/driver.ts';

export interface Deletion {
  readonly id: string;
  /** The address that the request went to. */
  readonly origin: string;
  readonly sent: boolean;
}

/** A Raft cluster whose changes apply instantly, and its driver. Nodes are identified by their pod's address. */
export class FakeStore implements StoreDriver {
  readonly traits = {
    data: { kind: 'raftLog' } as const,
    heartbeatInterval: null,
    maxRequestLifetime: 15_000,
    leavesRecords: false,
    rejoins: true,
    removalRight: 'admin permission in Arc',
  };
  /** The target of each leadership transfer request. */
  readonly transferTargets: string[] = [];
  transferSucceeds = true;
  sendsTransfers = true;
  readonly transferLeadership: NonNullable<StoreDriver['transferLeadership']> = async (_, member, mayStillSend) => {
    if (!this.sendsTransfers || !mayStillSend()) return { kind: 'notSent', message: 'too late' };
    this.transferTargets.push(member);
    if (!this.transferSucceeds) return { kind: 'failed', message: 'not now' };
    this.leader = member;
    this.term += 1n;
    return { kind: 'done', message: '' };
  };
  /** The peer URL of each learner to add, and the ID of each learner to promote. */
  readonly admitted: string[] = [];
  /** The result of adding or promoting a learner. Only `done` changes the membership. */
  admission: LearnerChangeResult = { kind: 'done', message: '200' };
  readonly changeLearner: NonNullable<StoreDriver['changeLearner']> = async (_, what, mayStillSend) => {
    if (!mayStillSend()) return { kind: 'notSent', message: 'too late' };
    const id = 'member' in what ? what.member : (/\/\/([^.]+)/.exec(what.peerUrl)?.[1] ?? '');
    this.admitted.push('member' in what ? id : what.peerUrl);
    if (this.admission.kind === 'done') {
      const suffrage = 'member' in what ? 'Voter' : 'Nonvoter';
      const neverRan = !('member' in what);
      const peerUrl = `http://${id}.arc:7000`;
      const member: Member = { id, name: id, suffrage, address: `${id}:7000`, peerUrl, neverRan };
      this.#members = [...this.#members.filter((known) => known.id !== id), member];
      this.#index += 1n;
    }
    return this.admission;
  };
  /** Reports which members hold shards. Used only if `traits.data` declares shards. */
  placement: ((restApi: AdminNode) => Promise<DataPlacement> | DataPlacement) | undefined;
  readonly readPlacement: NonNullable<StoreDriver['readPlacement']> = async (_, restApi) =>
    this.placement?.(restApi) ?? { kind: 'known', shards: new Map() };
  /** Every request, in order: `read arc-0`, `mayRemove arc-0`, `remove arc-4`. */
  readonly requests: string[] = [];
  readonly deletions: Deletion[] = [];
  readonly tokens = new Set<string | undefined>();
  /** The nodes whose read also requested liveness evidence. */
  readonly livenessReads = new Set<string>();
  leader = 'arc-0';
  term = 7n;
  permission: RemovalPermission = { kind: 'allowed' };
  /** The response to a removal. The member is removed only if `appliesRemovals` is set. */
  removalResponse: RemovalResponse = { kind: 'removed' };
  appliesRemovals = true;
  /** Runs when a node is read, so that a test can fail the read, hang it or change state meanwhile. */
  reading:
    | ((id: string, node: AdminNode, withLiveness: boolean) => Promise<ReadResult | void> | ReadResult | void)
    | undefined;
  /** Runs after `mayStillSend` was checked and before the removal takes effect. */
  removing: ((node: AdminNode) => Promise<void> | void) | undefined;
  /** Runs before `mayStillSend` is checked. */
  connecting: (() => Promise<void> | void) | undefined;
  /** Whether `sendNow` finds an open connection. Normally an earlier read has opened one. */
  connected: 'whenRead' | 'never' = 'whenRead';
  readonly #nodes = new Map<string, string>();
  readonly #open = new Set<string>();
  #members: readonly Member[] = [];
  #index = 40n;

  /** Registers pod `id` at `ip`. */
  node(id: string, ip: string): void {
    for (const scheme of ['http', 'https'])
      this.#nodes.set(`${scheme}://${ip.includes(':') ? `[${ip}]` : ip}:8000`, id);
  }

  voters(...ids: readonly string[]): void {
    this.#members = ids.map((id) => ({
      id,
      name: id,
      suffrage: 'Voter',
      address: `${id}:7000`,
      peerUrl: `http://${id}.arc:7000`,
    }));
    this.#index += 1n;
  }

  get members(): readonly string[] {
    return this.#members.map(({ id }) => id);
  }

  async read(node: AdminNode, withLiveness = false): Promise<ReadResult> {
    const id = this.#nodes.get(node.origin) ?? '?';
    if (withLiveness) this.livenessReads.add(id);
    this.requests.push(`read ${id}`);
    this.tokens.add(node.token);
    this.#open.add(connectionOf(node));
    const instead = await this.reading?.(id, node, withLiveness);
    return instead ?? { kind: 'view', view: this.view(id) };
  }

  async mayRemove(node: AdminNode): Promise<RemovalPermission> {
    this.requests.push(`mayRemove ${this.#nodes.get(node.origin)}`);
    this.tokens.add(node.token);
    return this.permission;
  }

  async remove(node: AdminNode, memberId: string, mayStillSend: () => boolean): Promise<RemovalResponse> {
    this.requests.push(`remove ${memberId}`);
    await this.connecting?.();
    const isOpen = this.connected === 'whenRead' && this.#open.has(connectionOf(node));
    const sent = isOpen && mayStillSend();
    this.deletions.push({ id: memberId, origin: node.origin, sent });
    if (!sent) return { kind: 'notSent', why: isOpen ? 'tooLate' : 'noOpenConnection' };
    await this.removing?.(node);
    if (this.appliesRemovals) this.voters(...this.members.filter((id) => id !== memberId));
    return this.removalResponse;
  }

  get sent(): readonly string[] {
    return this.deletions.filter(({ sent }) => sent).map(({ id }) => id);
  }

  view(id: string, over: Partial<View> = {}): View {
    return {
      memberId: id,
      name: id,
      clusterName: 'arc',
      role: id === this.leader ? 'Leader' : 'Follower',
      leaderId: this.leader,
      term: this.term,
      lastLogTerm: this.term,
      lastLogIndex: this.#index,
      commitIndex: this.#index,
      configuration: this.#members,
      leaderContact: 0,
      confirmed: false,
      forwarded: false,
      records: new Map(),
      ...over,
    };
  }
}

/** Records the HTTP clients that are created, in order. They cannot send requests. */
export class FakeHttp {
  readonly made: { readonly options: HttpClientOptions; closed: boolean }[] = [];

  readonly create = (options: HttpClientOptions): HttpClient => {
    const record = { options, closed: false };
    this.made.push(record);
    const never = async (): Promise<never> => Promise.reject(new Error('the fake HTTP client cannot send'));
    const close = async (): Promise<void> => void (record.closed = true);
    return Object.assign({ send: never, sendNow: never, stream: never, close }, { number: this.made.length });
  };
}

export function connectionOf({ http, origin }: AdminNode): string {
  return `${'number' in http ? String(http.number) : ''} ${origin}`;
}
