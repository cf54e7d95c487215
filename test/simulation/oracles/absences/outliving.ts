import { parseDuration } from '../../../../src/api/duration.ts';
import type { Exchange } from '../../engine/exchange.ts';
import type { ClusterObject } from '../../kubernetes/storage/objects-of.ts';
import { cluster, type World } from '../../world/world.ts';
import type { Report } from './reports.ts';
import { second, type Sources } from './sources.ts';

/** A report this many milliseconds after another belongs to a later poll, so the status was written between them. */
const nextPoll = 4_000;

/** S22: a member that was seen to outlive its pod by a whole delay is removed only through `spec.decommission`. */
export class Outliving {
  readonly #world: World;
  readonly #sources: Sources;
  readonly #report: (message: string) => void;
  /** By process and member: when a report proved it, unless a request to the API server has failed since. */
  readonly #proofs = new Map<string, Map<string, number>>();
  /** Members for which an operator has had the proof, and the chance to store it. */
  readonly #outlived = new Set<string>();
  /** Members that did outlive their pod, observably or not, and whether they have returned or left since. */
  readonly #suspects = new Map<string, 'current' | 'former'>();
  /** Since when the spec has let operators map members to pods, and poll them. */
  #watchedSince = Infinity;
  /** `spec.removal.delay` now, and at its lowest so far. Milliseconds. */
  #delay = Infinity;
  #shortestDelay = Infinity;

  constructor(world: World, sources: Sources, report: (rule: string, message: string) => void) {
    this.#world = world;
    this.#sources = sources;
    this.#report = (message) => report('S22', message);
    sources.reports.onReport((process, each) => this.#reported(process, each));
    world.kubernetes.objects.watch('raftclusters', ({ shown, after }) => {
      if (shown.name === cluster.name) this.#clusterChanged(after?.object);
    });
    world.store.ledger.onChange(() => {
      for (const member of this.#outlived) if (!this.#isMember(member)) this.#forget(member);
    });
    world.network.tap({
      sending: (exchange) => this.#sending(exchange),
      delivered: (exchange, status) => this.#delivered(exchange, status),
      failed: (exchange) => this.#delivered(exchange, undefined),
    });
  }

  /** Whether the leader really heard the member a delay after its pod was gone, so that an operator may wait for the user. */
  mayHaveOutlived(member: string): boolean {
    return this.#suspects.has(member);
  }

  /** A deleted RaftCluster takes its status along. */
  #clusterChanged(object: ClusterObject | undefined): void {
    const isWatched =
      object?.spec.suspend === false && object.spec.members.every(({ memberId }) => memberId === '{pod}');
    this.#watchedSince = isWatched ? Math.min(this.#watchedSince, this.#world.now) : Infinity;
    if (!isWatched) this.#proofs.clear();
    if (!object) return this.#outlived.clear();
    this.#delay = parseDuration(object.spec.removal.delay);
    this.#shortestDelay = Math.min(this.#shortestDelay, this.#delay);
  }

  #reported(process: string, { at, signs, members }: Report): void {
    const { store, raftCluster, counts } = this.#world;
    const { watches, reports } = this.#sources;
    // A process whose watches lag cannot know that the pod has stayed away.
    if (this.#proofs.get(process)?.size && !watches.isCurrent(process)) this.#proofs.delete(process);
    if (!raftCluster) return;
    const proofs = this.#proofs.get(process) ?? new Map<string, number>();
    this.#proofs.set(process, proofs);
    for (const [member, shownAt] of proofs) {
      if (at < shownAt + nextPoll || this.#outlived.has(member) || !members.includes(member)) continue;
      this.#outlived.add(member);
      counts.add('member seen to outlive its pod');
    }
    for (const [member, { heardAt, notBefore }] of signs) {
      if (!this.#suspect(member, heardAt)) continue;
      const goneSince = Math.max(watches.goneSince(process, store.podOf(member)), this.#watchedSince);
      const all = reports.to(process);
      // A member that has left and joined again counts from its return.
      const listing = all.slice(all.findLastIndex((each) => !each.members.includes(member)) + 1);
      const since = listing.find((first) => first.at >= goneSince)?.at;
      if (
        notBefore >= (since ?? Infinity) + this.#delay * second.longest &&
        !proofs.has(member) &&
        watches.isCurrent(process)
      )
        proofs.set(member, at);
    }
  }

  /** Notes the member if it had been without a pod for a delay at that time, and returns whether it had. */
  #suspect(member: string, aliveAt: number): boolean {
    const from = aliveAt - this.#shortestDelay * second.shortest;
    const isPodless = !this.#sources.history.existed(this.#world.store.podOf(member), from, aliveAt);
    if (isPodless) this.#suspects.set(member, 'current');
    return isPodless;
  }

  #delivered({ origin, isStream, path, process }: Exchange, status: number | undefined): void {
    const { store, kubernetes, now } = this.#world;
    const isNeeded = !isStream && /\/(raftclusters|statefulsets|pods)\//.test(path);
    if (isNeeded && status !== 200 && status !== 404) this.#proofs.delete(process.name);
    if (status !== 200 || origin.startsWith('https:')) return;
    // A follower's response is a sign of life of its leader.
    if (store.leader) this.#suspect(store.leader.id, now);
    // Operators query only local pods, so the member has come home.
    const node = store.nodeAtOrigin(origin);
    if (node && kubernetes.objects.get('pods', cluster.namespace, store.podOf(node.id))) this.#forget(node.id);
  }

  #sending(exchange: Exchange): void {
    const { store, raftCluster, counts } = this.#world;
    const member = exchange.origin.startsWith('https:') ? undefined : store.removalIn(exchange);
    if (member === undefined || this.#suspects.get(member) !== 'current' || !this.#isMember(member)) return;
    const entries = new Set([raftCluster?.spec.decommission, raftCluster?.status?.decommissioned].flat());
    if (entries.has(store.shownId(member)) || entries.has(store.podOf(member))) return;
    if (this.#outlived.has(member))
      this.#report(`${member} is removed without spec.decommission, although it outlived its pod by a whole delay`);
    else counts.add('member removed that outlived its pod unobserved');
  }

  #isMember(member: string): boolean {
    return this.#world.store.committed.some(({ id }) => id === member);
  }

  #forget(member: string): void {
    this.#outlived.delete(member);
    if (this.#suspects.has(member)) this.#suspects.set(member, 'former');
    for (const proofs of this.#proofs.values()) proofs.delete(member);
  }
}
