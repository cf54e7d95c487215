import type { Exchange } from '../../engine/exchange.ts';
import type { ClusterObject } from '../../kubernetes/storage/objects-of.ts';
import type { Configuration } from '../../store/raft/configuration.ts';
import { cluster, type World } from '../../world/world.ts';
import { isScaledAway } from '../available-voters.ts';
import type { Sources } from './sources.ts';

/** The requests of one poll follow each other within this many milliseconds. */
const longestPause = 1_000;

/** A process's latest run of requests to the store. */
interface Poll {
  readonly beganAt: number;
  /** The committed members at that time. */
  readonly members: readonly string[];
  readonly open: Set<Exchange>;
  activeAt: number;
  /** False for the retries of a poll whose beginning was cut off by another write of the status. */
  hasQueriedLeader: boolean;
}

/** S23: `MembersInSync` is not True after a poll that began while a member's pod was known to be scaled away. */
export class MembersInSync {
  readonly #world: World;
  readonly #sources: Sources;
  readonly #report: (message: string) => void;
  readonly #polls = new Map<string, Poll>();
  /** Whether any node but a stray has responded since the RaftCluster was created. Only those list the real members. */
  #hasMetCluster = false;

  constructor(world: World, sources: Sources, report: (rule: string, message: string) => void) {
    this.#world = world;
    this.#sources = sources;
    this.#report = (message) => report('S23', message);
    const ended = (exchange: Exchange): void => {
      const poll = this.#polls.get(exchange.process.name);
      if (poll?.open.delete(exchange) === true) poll.activeAt = world.now;
    };
    world.kubernetes.objects.watch('raftclusters', ({ after }) => {
      if (!after && !world.raftCluster) this.#hasMetCluster = false;
    });
    world.network.tap({
      responded: ({ origin }) => {
        this.#hasMetCluster ||= world.store.nodeAtOrigin(origin)?.isStray === false;
      },
      sending: (exchange) => {
        if (!exchange.origin.startsWith('https:')) this.#querying(exchange);
        else if (exchange.method === 'PUT' && exchange.path.endsWith(`/raftclusters/${cluster.name}/status`))
          this.#writing(exchange);
      },
      delivered: ended,
      failed: ended,
    });
  }

  #querying(exchange: Exchange): void {
    const { now, store } = this.#world;
    const last = this.#polls.get(exchange.process.name);
    const continues = last !== undefined && (last.open.size > 0 || now - last.activeAt <= longestPause);
    const members = store.committed.map(({ id }) => id);
    const poll = continues
      ? last
      : { beganAt: now, members, open: new Set<Exchange>(), activeAt: now, hasQueriedLeader: false };
    poll.hasQueriedLeader ||= store.nodeAtOrigin(exchange.origin)?.raft.isLeader === true;
    poll.open.add(exchange);
    this.#polls.set(exchange.process.name, poll);
  }

  #writing({ process, body = '{}' }: Exchange): void {
    const { store, now } = this.#world;
    const poll = this.#polls.get(process.name);
    // A write beside a poll, or long after one, does not report it.
    if (!poll || poll.open.size > 0 || now - poll.activeAt > longestPause) return;
    this.#polls.delete(process.name);
    const member = store.committed.find(({ id }) => {
      const pod = store.podOf(id);
      const isKnown = this.#sources.watches.scaledAwaySince(process.name, pod) < poll.beganAt;
      return isKnown && isScaledAway(this.#world, pod) && poll.members.includes(id) && this.#isManaged(id);
    });
    if (!member || !poll.hasQueriedLeader || !this.#hasMetCluster) return;
    const { status } = JSON.parse(body) as ClusterObject;
    const condition = status?.conditions?.find(({ type }) => type === 'MembersInSync');
    if (condition?.status === 'True')
      this.#report(`MembersInSync is True, although the pod of ${member.id} is scaled away: ${condition.message}`);
  }

  /** Whether the member ran in a pod of a listed StatefulSet, and the spec maps it to that pod. */
  #isManaged(member: string): boolean {
    const { store, raftCluster, now } = this.#world;
    const pod = store.podOf(member);
    const sets = raftCluster?.spec.members ?? [];
    const isListed = sets.some(({ statefulSet }) => statefulSet === pod.replace(/-\d+$/, ''));
    const ranHere = this.#sources.history.existed(pod, 0, now) && isLocal(store.committed, member);
    return isListed && ranHere && sets.every(({ memberId }) => memberId === '{pod}');
  }
}

/** Whether the member's address is a pod's DNS name in the namespace and domain of the oldest member's. */
function isLocal(configuration: Configuration, member: string): boolean {
  const [home, own] = [configuration[0], configuration.find(({ id }) => id === member)].map((server) =>
    server?.address.replace(/^[a-z][^.]*\.[^.:]+/, ''),
  );
  return own === home;
}
