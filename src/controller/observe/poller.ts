import type { Reading, ReadResult } from '../../membership/model/evidence.ts';
import { nameOf } from '../../membership/model/identity.ts';
import { matchByAddress } from '../../membership/model/peer-address.ts';
import { settingsOf } from '../../membership/model/settings.ts';
import type { Settings } from '../../membership/model/settings.ts';
import type { Memory } from '../../membership/state/memory.ts';
import { pollNeeds } from '../../membership/state/poll.ts';
import type { PollAssessment } from '../../membership/state/poll.ts';
import { expectedName } from '../../membership/views/responses.ts';
import type { Clock } from '../../ports/clock.ts';
import { isAddressed } from '../admin/admin-access.ts';
import type { AddressedPod, AdminAccess } from '../admin/admin-access.ts';
import type { Caches } from '../cache/caches.ts';
import type { ReadableCluster } from '../cache/projections.ts';
import { factsOf, usableSettings } from './facts.ts';
import { pollMembers } from './poll-members.ts';

export interface PollRequest {
  readonly cluster: ReadableCluster;
  readonly access: AdminAccess;
  readonly memory: Memory;
  readonly signal: AbortSignal;
}

interface Round {
  readonly readings: readonly Reading[];
  /** The member that claimed leadership at the last evaluation. */
  readonly claim: PollAssessment['claim'];
}

interface PollMode {
  /** No change is expected. */
  readonly isSteady: boolean;
  /** Also read the leader's signs of life. */
  readonly withLiveness: boolean;
}

/** Milliseconds for one request to the leader. The fence allows 3 s in total. */
const leaderTimeout = 1500;

/** After a probe that took longer, the responses before it are too old. Milliseconds. */
const longestProbe = 250;

/** Queries the pods of a RaftCluster for their Raft state, and for the permissions of the credentials. */
export class StorePoller {
  readonly #caches: Caches;
  readonly #clock: Clock;
  readonly #isBusy: () => boolean;

  /** `isBusy` reports whether the work queue is long. */
  constructor(caches: Caches, clock: Clock, isBusy: () => boolean) {
    this.#caches = caches;
    this.#clock = clock;
    this.#isBusy = isBusy;
  }

  /** Credentials are sent only to pods that a StatefulSet in the current spec controls. */
  podsToQuery({ namespace, spec }: ReadableCluster): readonly AddressedPod[] {
    const pods: AddressedPod[] = [];
    for (const { statefulSet } of spec.members) {
      const set = this.#caches.set(namespace, statefulSet);
      if (set) pods.push(...this.#caches.podsOf(set).filter(isAddressed));
    }
    return pods;
  }

  /** Polls once. While the queue is long, the permission probe is deferred to a later poll or a removal. */
  async poll(request: PollRequest, isSteady: boolean): Promise<readonly Reading[]> {
    // Once a pod is absent, the decision depends on signs of life.
    const mode = { isSteady, withLiveness: request.memory.absenceTimers.size > 0 };
    const round = await this.#round(request, mode);
    return (this.#isBusy() ? round : await this.#afterProbe(request, round, mode)).readings;
  }

  /**
   * Polls, then reads the leader again, because it may have lost leadership meanwhile. Unless it is for the budget, that read also opens the
   * connection for removals. Only it includes the signs of life, so it is repeated for any pod that turns out to lead
   * instead.
   */
  async pollToConfirm(request: PollRequest, isForBudget = false): Promise<readonly Reading[]> {
    const mode = { isSteady: false, withLiveness: false };
    const round = await this.#afterProbe(request, await this.#round(request, mode), mode);
    const readings = [...round.readings];
    const reread = new Set<string>();
    for (;;) {
      const leader = this.#claimedLeader(request, this.#evaluate(request, readings, false));
      if (!leader || reread.has(leader.uid)) return readings;
      reread.add(leader.uid);
      readings.push(await this.#reread(request, leader, readings, isForBudget));
    }
  }

  async #reread(
    { cluster, access, memory, signal }: PollRequest,
    leader: AddressedPod,
    before: readonly Reading[],
    isForBudget: boolean,
  ): Promise<Reading> {
    const queriedAt = this.#clock.now().monotonic;
    // A slow leader gets the time it needs, so that it is reported as slow and not as unreachable.
    const usual = before.findLast(({ pod }) => pod === leader.name);
    const timeout = Math.max(leaderTimeout, usual ? 1.5 * (usual.respondedAt - usual.queriedAt) : 0);
    const settings = settingsOf(cluster.namespace, cluster.spec);
    const forPolls = access.readNode(leader, signal);
    const node = isForBudget ? forPolls : { ...access.removeNode(leader, signal), secondHttp: forPolls.http };
    const read = await access.driver.read({ ...node, timeout }, !isForBudget || memory.absenceTimers.size > 0);
    const result = matchByAddress(read, leader.name, settings);
    return { pod: leader.name, podUid: leader.uid, queriedAt, respondedAt: this.#clock.now().monotonic, result };
  }

  #round(request: PollRequest, mode: PollMode): Promise<Round> {
    const { cluster, access, signal } = request;
    if ('invalid' in usableSettings(this.#caches, cluster)) return Promise.resolve({ readings: [], claim: undefined });
    const pods = this.podsToQuery(cluster);
    const poll = () => access.withLogin(pods, signal, () => this.#read(request, mode));
    return access.checkCertificates(pods, signal)?.then(poll) ?? poll();
  }

  async #read(request: PollRequest, { isSteady, withLiveness }: PollMode): Promise<Round> {
    const { cluster, access, signal } = request;
    const settings = settingsOf(cluster.namespace, cluster.spec);
    const pods = this.podsToQuery(cluster);
    let claim: Round['claim'];
    // Only these also read the primary, which costs a request. A leader that cannot commit is read many times.
    const firstReads = new Set(settings.disruptionGuard?.rollouts === true ? pods.map(({ name }) => name) : []);
    const readings = await pollMembers({
      clock: this.#clock,
      signal,
      pods,
      first: firstPodToQuery(pods, cluster, settings),
      leaderIn: (result) => leaderIn(result, pods, settings),
      isSteady,
      latencyFactor: access.latencyFactor,
      headStart: access.driver.traits.headStart,
      query: (pod, abandoned) =>
        access.missing === undefined
          ? access.driver
              .read(access.readNode(pod, abandoned), withLiveness, firstReads.delete(pod.name))
              .then((read) => access.certificates.vet(pod, matchByAddress(read, pod.name, settings)))
          : Promise.resolve({ kind: 'failed', failure: 'unauthorized', message: access.missing }),
      needs: (responses) => {
        const needs = this.#evaluate(request, responses, isSteady);
        claim = needs.claim;
        return needs;
      },
    });
    return { readings, claim };
  }

  #evaluate({ cluster, access, memory }: PollRequest, readings: readonly Reading[], isSteady: boolean): PollAssessment {
    const facts = factsOf(this.#caches, cluster, readings, access, isSteady);
    return pollNeeds(facts, settingsOf(cluster.namespace, cluster.spec), memory, this.#clock.now().monotonic);
  }

  /**
   * Probes the permission, and returns a round that is still recent. A messaging port may hang while reads work.
   */
  async #afterProbe(request: PollRequest, round: Round, mode: PollMode): Promise<Round> {
    const startedAt = this.#clock.now().monotonic;
    await this.#probePermission(request, round);
    const isSlow = this.#clock.now().monotonic - startedAt > longestProbe;
    return isSlow && request.access.hasMessagingPort ? this.#round(request, mode) : round;
  }

  /** Queries the claimed leader for whether the credentials may remove members, unless that is known. */
  async #probePermission(request: PollRequest, round: Round): Promise<void> {
    const { access, signal } = request;
    const leader = this.#claimedLeader(request, round);
    if (!leader || !access.needsPermissionProbe(leader.uid)) return;
    const result = await access.driver.mayRemove({ ...access.readNode(leader, signal), timeout: leaderTimeout });
    const { kind } = result;
    access.recordPermission(
      leader.uid,
      kind === 'unauthorized' ? 'unknown' : kind,
      kind === 'unknown' ? result : undefined,
    );
  }

  /** The pod that claimed leadership, unless it has been replaced since. */
  #claimedLeader({ cluster }: PollRequest, { claim }: Pick<Round, 'claim'>): AddressedPod | undefined {
    const pod = claim && this.#caches.pod(cluster.namespace, claim.pod);
    return pod && pod.uid === claim.podUid && isAddressed(pod) ? pod : undefined;
  }
}

/** The last leader according to the status, or else a Ready pod that may know the leader. */
function firstPodToQuery(
  pods: readonly AddressedPod[],
  { status: { leader, leaderPodUid } }: ReadableCluster,
  settings: Settings,
): string | undefined {
  const last = pods.find(({ uid }) => uid === leaderPodUid)?.name ?? podOf(leader, pods, settings);
  return last ?? pods.find(({ ready, terminating }) => ready && !terminating)?.name;
}

/** The pod that a follower reports as the leader. */
function leaderIn(result: ReadResult, pods: readonly AddressedPod[], settings: Settings): string | undefined {
  if (result.kind !== 'view' || result.view.role === 'Leader') return undefined;
  const { leaderId, leaderName, configuration } = result.view;
  return podOf(leaderId === null ? undefined : (leaderName ?? nameOf(leaderId, configuration)), pods, settings);
}

/** The pod whose member has this name. */
function podOf(member: string | undefined, pods: readonly AddressedPod[], settings: Settings): string | undefined {
  if (member === undefined) return undefined;
  return pods.find(({ name }) => expectedName(name, settings) === member)?.name;
}
