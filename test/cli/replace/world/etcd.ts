import type { Disk, Member, State } from './state.ts';

type Response = readonly [number, unknown];

interface Body {
  readonly ID?: string;
  readonly targetID?: string;
  readonly memberID?: string;
  readonly peerURLs?: readonly string[];
  readonly linearizable?: boolean;
}

/** An etcd cluster: membership, elections, and a log that is only a count of writes on each disk. */
export class Etcd {
  readonly #state: State;

  constructor(state: State) {
    this.#state = state;
  }

  get hasQuorum(): boolean {
    return 2 * this.liveVoters.length > this.#voters.length;
  }

  get liveVoters(): readonly Member[] {
    return this.#voters.filter((member) => this.#diskOf(member));
  }

  get #voters(): readonly Member[] {
    return this.#state.cluster.members.filter(({ isLearner }) => !isLearner);
  }

  /** A client's write reaches only a bare quorum, so that every copy of it matters. */
  write(): void {
    const { cluster } = this.#state;
    if (cluster.leader === undefined || cluster.alarms.length > 0) return;
    const leaderFirst = this.liveVoters.toSorted(
      (a, b) => Number(b.id === cluster.leader) - Number(a.id === cluster.leader),
    );
    cluster.acknowledged++;
    for (const member of leaderFirst.slice(0, Math.floor(this.#voters.length / 2) + 1)) this.#catchUp(member);
  }

  stop(pod: string): void {
    Reflect.deleteProperty(this.#state.cluster.running, pod);
    this.#elect();
  }

  /** Runs the pod's start command. Returns whether the process stays up. */
  start(pod: string, diskName: string): boolean {
    const { cluster, disks, setup, failed } = this.#state;
    const disk = disks[diskName];
    if (!disk || disk.isDamaged === true || failed.includes(pod)) return false;
    const isRemoved = disk.member !== undefined && cluster.members.every(({ id }) => id !== disk.member);
    if (isRemoved && (setup.start !== 'repairs' || !this.hasQuorum)) return false;
    if (isRemoved) disks[diskName] = { writes: 0 };
    const own = disks[diskName] ?? disk;
    if (own.member === undefined && !setup.otherStore && !this.#join(pod, own)) return false;
    cluster.running[pod] = diskName;
    this.#elect();
    return true;
  }

  #join(pod: string, disk: Disk): boolean {
    const { cluster, setup, violations, objects } = this.#state;
    if (setup.start === 'bootstraps' || this.liveVoters.length === 0) {
      violations.push(`${pod} started a second cluster`);
      return false;
    }
    if (!this.hasQuorum) return false;
    if (setup.start !== 'fixed' && cluster.members.every((each) => each.pod !== pod)) this.#add(pod, false);
    const member = cluster.members.find((each) => each.pod === pod);
    const peers = JSON.stringify(objects['pods']?.[pod]?.spec['containers']).match(/db-\d=/g)?.length;
    if (!member || (setup.start === 'fixed' && peers !== cluster.members.length)) return false;
    if (member.hasStarted) violations.push(`${pod} started as its old member, without that member's log`);
    member.hasStarted = true;
    Object.assign(disk, { member: member.id, writes: cluster.acknowledged });
    return true;
  }

  #add(pod: string, isLearner: boolean): boolean {
    if (this.liveVoters.length < this.#voters.length) return false;
    this.#state.cluster.members.push({ id: ++this.#state.serial, pod, isLearner, hasStarted: false });
    return true;
  }

  #elect(): void {
    const { cluster, violations } = this.#state;
    if (this.hasQuorum && this.liveVoters.some(({ id }) => id === cluster.leader)) return;
    const writesOf = (member: Member) => this.#diskOf(member)?.writes ?? 0;
    const [winner] = this.hasQuorum ? this.liveVoters.toSorted((a, b) => writesOf(b) - writesOf(a)) : [];
    cluster.leader = winner?.id;
    if (!winner) return;
    cluster.term++;
    if (writesOf(winner) < cluster.acknowledged) violations.push(`${winner.pod} leads without an acknowledged write`);
  }

  /** Undefined unless the member runs. */
  #diskOf({ id, pod }: Member): Disk | undefined {
    const disk = this.#state.disks[this.#state.cluster.running[pod] ?? ''];
    return disk?.member === id ? disk : undefined;
  }

  #catchUp(member: Member): void {
    Object.assign(this.#diskOf(member) ?? {}, { writes: this.#state.cluster.acknowledged });
  }

  /** The JSON gateway of a pod. */
  respond(pod: string, path: string, body: Body): Response {
    const { cluster } = this.#state;
    const self = cluster.members.find((member) => member.pod === pod && this.#diskOf(member));
    if (!self) return refusal('server stopped', 14);
    if (path.startsWith('/metrics')) return [200, this.#metrics(self)];
    const header = { cluster_id: '9', member_id: `${self.id}`, raft_term: `${cluster.term}`, revision: '5' };
    if (path.endsWith('/status')) {
      // A learner serves no linearizable read, which is what lets a voter catch up here.
      if (self.isLearner && cluster.leader !== undefined) this.#catchUp(self);
      const errors = cluster.alarms.map((id) => `memberID:${id} alarm:CORRUPT`);
      const log = { raftTerm: header.raft_term, raftIndex: `${this.#diskOf(self)?.writes}` };
      return [200, { header, version: '3.6.0', leader: cluster.leader?.toString(), ...log, ...self, errors }];
    }
    if (self.isLearner) return refusal('rpc not supported for learner', 14);
    if (path.endsWith('/hashkv')) return [200, { header, hash: 1 }];
    if (cluster.leader === undefined && (body.linearizable === true || isChange(path))) return refusal('no leader', 14);
    if (body.linearizable === true) this.#catchUp(self);
    const refused = isChange(path) ? this.#change(self, path, body) : undefined;
    return refused === undefined ? [200, { header, members: cluster.members.map(listed) }] : refusal(refused, 9);
  }

  /** Returns etcd's error, if any. */
  #change(self: Member, path: string, body: Body): string | undefined {
    const { cluster, violations } = this.#state;
    const id = Number(body.ID ?? body.targetID ?? body.memberID);
    const member = cluster.members.find((each) => each.id === id);
    if (self.id !== cluster.leader) violations.push(`${path} went to ${self.pod}, which does not lead`);
    if (path.endsWith('/alarm')) return void (cluster.alarms = cluster.alarms.filter((each) => each !== id));
    if (path.endsWith('/add')) {
      const pod = String(/db-\d/.exec(String(body.peerURLs)));
      if (cluster.members.some((each) => each.pod === pod)) return 'Peer URLs already exists';
      return this.#add(pod, true) ? undefined : 'unhealthy cluster';
    }
    if (!member) return 'member not found';
    // Each of these changes is an entry in the log, which a quorum has to accept.
    for (const voter of this.liveVoters) this.#catchUp(voter);
    if (path.endsWith('/transfer-leadership')) Object.assign(cluster, { leader: id, term: cluster.term + 1 });
    else if (path.endsWith('/promote')) {
      if (!this.#diskOf(member)) violations.push(`the learner of ${member.pod} was promoted while it was down`);
      member.isLearner = false;
    } else {
      if (member === self) violations.push(`${self.pod} got the request to remove itself`);
      if (this.#diskOf(member)) violations.push(`the member of ${member.pod} was removed while it ran`);
      cluster.members = cluster.members.filter((each) => each !== member);
      this.stop(member.pod);
    }
    return undefined;
  }

  #metrics(self: Member): string {
    const peers = this.#state.cluster.members.filter((member) => member !== self && this.#diskOf(member));
    const gauge = ({ id }: Member) =>
      `etcd_network_active_peers{Local="${self.id.toString(16)}",Remote="${id.toString(16)}"} 1`;
    return ['etcd_server_has_leader 1', ...peers.map(gauge), ''].join('\n');
  }
}

export function isChange(path: string): boolean {
  return /\/(?:add|remove|promote|alarm|transfer-leadership)$/.test(path);
}

function listed({ id, pod, isLearner, hasStarted }: Member) {
  const started = hasStarted && { name: pod, clientURLs: [`http://${pod}.db:2379`] };
  return { ID: `${id}`, peerURLs: [`http://${pod}.db:2380`], isLearner, ...started };
}

function refusal(message: string, code: number): Response {
  return [code === 14 ? 503 : 400, { code, message: `etcdserver: ${message}` }];
}
