import { expect } from '@jest/globals';

import type { RaftClusterStatus } from '../../../src/api/raftcluster.ts';
import type { KubeObject } from '../../testbed/kube-object.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { raftClusters } from './invariants/histories.ts';
import type { RaftClusterObject, Seen } from './invariants/histories.ts';
import type { MemberNames } from './stores/member-names.ts';
import { wasRefused, withoutRefusedRemovals } from './invariants/refusals.ts';
import type { StoreRow } from './run/store-row.ts';
import type { Store } from './stores/store.ts';
import type { Suite } from './suite.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The spec fields that a scenario sets. Other durations are the shortest that the API allows. */
export interface SpecOptions {
  readonly members?: readonly Fields[];
  readonly admin?: Fields;
  readonly removal?: Fields;
  readonly decommission?: readonly string[];
  readonly suspend?: boolean;
  readonly scaleDownGuard?: 'Warn' | 'Enforce';
  readonly scaling?: Fields;
  readonly disruptionGuard?: Fields;
  readonly deletionGuard?: Fields;
}

interface Finding {
  readonly status?: 'True' | 'False' | 'Unknown';
  readonly reason?: string;
  readonly message?: RegExp;
}

type Member = NonNullable<RaftClusterStatus['members']>[number];
type Condition = NonNullable<RaftClusterStatus['conditions']>[number];
type Absentee = NonNullable<RaftClusterStatus['absentees']>[number];

const timeoutMs = 90_000;

/** Applies a RaftCluster, and waits for and asserts on its status. */
export class RaftCluster {
  readonly #suite: Suite;
  readonly #namespace: string;
  readonly #name: string;
  readonly #names: MemberNames;
  readonly #row: StoreRow;
  #uid: string | undefined;
  /** The generation of the last applied spec. */
  #generation: number | undefined;
  /** The index in `history` of the state that was last waited for. */
  #position = 0;
  #nonvoters: readonly string[] = [];

  constructor(suite: Suite, namespace: string, name: string, row: StoreRow, names: MemberNames) {
    this.#suite = suite;
    this.#namespace = namespace;
    this.#name = name;
    this.#row = row;
    this.#names = names;
  }

  /** Creates or updates the RaftCluster. Omitted fields return to their defaults. */
  async apply(options: SpecOptions): Promise<void> {
    const {
      members = [{ statefulSet: 'arc' }],
      admin,
      removal,
      decommission = [],
      suspend = false,
      scaleDownGuard,
      scaling,
      disruptionGuard,
      deletionGuard,
    } = options;
    const { kube } = this.#suite.bed;
    const spec = {
      store: { type: this.#row.type },
      members,
      removal: { delay: '10s', ...removal },
      admin: { pollInterval: '10s', ...this.#row.admin, ...admin },
      decommission: decommission.map((name) => this.#names.idOf(name)),
      suspend,
      ...(scaleDownGuard && { scaleDownGuard }),
      ...(scaling && { scaling }),
      ...(disruptionGuard && { disruptionGuard }),
      ...(deletionGuard && { deletionGuard }),
    };
    await kube.apply([{ ...raftClusters, metadata: { name: this.#name, namespace: this.#namespace }, spec }]);
    const { metadata } = await kube.get<KubeObject>({ ...raftClusters, namespace: this.#namespace, name: this.#name });
    this.#uid = metadata.uid;
    this.#generation = metadata.generation;
  }

  /**
   * Declares that other clients also change the spec, so that waits accept any generation that the operator has
   * observed.
   */
  changedByOthers(): void {
    this.#generation = undefined;
  }

  /** Makes `settledAs` also require these live non-voters. */
  beside(nonvoters: readonly string[]): void {
    this.#nonvoters = nonvoters;
  }

  /** Resolves when it is gone. */
  async delete(): Promise<void> {
    const ref = { ...raftClusters, namespace: this.#namespace, name: this.#name };
    await this.#suite.bed.kube.delete(ref);
    await waitUntil(
      `${this.#name} to be deleted`,
      { timeout: timeoutMs },
      async () => (await this.#suite.bed.kube.find(ref)) === undefined,
    );
  }

  async annotate(annotations: Readonly<Record<string, string>>): Promise<void> {
    const ref = { ...raftClusters, namespace: this.#namespace, name: this.#name };
    await this.#suite.bed.kube.patch(ref, { metadata: { annotations } });
  }

  /** Oldest first. Excludes an earlier RaftCluster of the same name. */
  get history(): readonly Seen[] {
    const all = this.#suite.histories.of(this.#namespace, this.#name);
    return all
      .filter(({ object }) => object.metadata.uid === this.#uid)
      .map(({ at, object }) => ({ at, object: this.#names.inStatus(object) }));
  }

  get latest(): RaftClusterObject | undefined {
    return this.history.at(-1)?.object;
  }

  get status(): RaftClusterStatus {
    return this.latest?.status ?? {};
  }

  /**
   * Waits for a status of the newest spec that satisfies `holds`, however briefly, and returns it. The search starts at
   * the state that was last waited for.
   */
  async shows(what: string, holds: (status: RaftClusterStatus) => boolean): Promise<RaftClusterStatus> {
    return this.#waitFor(what, () => {
      const index = this.history.findIndex(
        ({ object }, position) => position >= this.#position && this.#isCurrent(object) && holds(this.#awaited(object)),
      );
      if (index < 0) return undefined;
      this.#position = index;
      return this.history[index]?.object.status;
    });
  }

  /** Waits until the newest status satisfies `holds`. */
  async becomes(what: string, holds: (status: RaftClusterStatus) => boolean): Promise<void> {
    await this.#waitFor(what, () => this.latest && this.#isCurrent(this.latest) && holds(this.#awaited(this.latest)));
    this.#position = this.history.length - 1;
  }

  async conditionIs(type: Condition['type'], finding: Finding): Promise<void> {
    const what = `${type} ${finding.status ?? ''} ${finding.reason ?? ''} ${String(finding.message ?? '')}`;
    await this.shows(what, ({ conditions = [] }) =>
      conditions.some((condition) => condition.type === type && matches(condition, finding)),
    );
  }

  async verdictIs(id: string, verdict: Member['verdict'], reason: string, message = /./): Promise<void> {
    await this.shows(`${id} ${verdict} ${reason} ${String(message)}`, ({ members = [] }) =>
      members.some(
        (member) =>
          member.id === id && member.verdict === verdict && member.reason === reason && message.test(member.message),
      ),
    );
  }

  /** Waits until the status lists a pod as not being a member, for this reason. */
  async absenteeIs(pod: string, why: Absentee['why'], message = /./): Promise<void> {
    await this.shows(`absentee ${pod} ${why} ${String(message)}`, ({ absentees = [] }) =>
      absentees.some((absentee) => absentee.pod === pod && absentee.why === why && message.test(absentee.message)),
    );
  }

  /**
   * Waits until the status is Ready with these voters and no removal in flight, and every store node lists the same
   * voters.
   */
  async settledAs(
    { voters, tolerance }: { readonly voters: readonly string[]; readonly tolerance?: number },
    ...stores: readonly Store[]
  ): Promise<void> {
    await this.becomes(`Ready with voters ${voters.join(', ')}`, (status) => {
      const members = status.members?.map(({ id }) => id) ?? [];
      const nonvoters = status.members?.filter(({ suffrage, live }) => suffrage === 'Nonvoter' && live) ?? [];
      const isTolerant = tolerance === undefined || status.faultTolerance === tolerance;
      return (
        isReady(status) &&
        isTolerant &&
        !status.removal &&
        isSame(members, [...voters, ...this.#nonvoters]) &&
        status.voters === voters.length &&
        this.#nonvoters.every((id) => nonvoters.some((nonvoter) => nonvoter.id === id))
      );
    });
    for (const store of stores) await store.everyNodeLists(voters);
  }

  /** The finished removals, as `arc-4 Removed`. One that the store refused at first counts once. */
  expectRemovals(expected: readonly string[]): void {
    const removals = withoutRefusedRemovals(this.#row.type, this.status.removals ?? []);
    expect(removals.map(({ member, result }) => `${member} ${result}`)).toEqual(expected);
  }

  /** Expects that no member ever had this reason. */
  expectNever(reason: Member['reason']): void {
    const given = this.history.flatMap(({ object }) => object.status?.members ?? []);
    expect(given.filter((member) => member.reason === reason)).toEqual([]);
  }

  /** Waits for events with these reasons. Other events are ignored. */
  async expectEvents(...expected: readonly string[]): Promise<void> {
    await waitUntil(`events ${expected.join(', ')}`, { timeout: 10_000 }, async () => {
      const seen = new Set((await this.events()).map(({ reason }) => reason));
      const missing = expected.filter((reason) => !seen.has(reason));
      if (missing.length > 0) throw new Error(`missing: ${missing.join(', ')}`);
      return true;
    });
  }

  async events(): Promise<readonly RaftClusterEvent[]> {
    const events = { apiVersion: 'events.k8s.io/v1', kind: 'Event', namespace: this.#namespace };
    const all = await this.#suite.bed.kube.list<RaftClusterEvent>(events);
    return all.filter(({ regarding }) => regarding.name === this.#name && regarding.kind === 'RaftCluster');
  }

  /** The status as waits see it. A removal that the store refused for a moment has not finished, because it is retried. */
  #awaited({ status = {} }: RaftClusterObject): RaftClusterStatus {
    const removals = status.removals?.filter((removal) => !wasRefused(this.#row.type, removal));
    return { ...status, ...(removals && { removals }) };
  }

  #isCurrent({ metadata, status }: RaftClusterObject): boolean {
    const { generation } = metadata;
    return generation === (this.#generation ?? generation) && status?.observedGeneration === generation;
  }

  #waitFor<T>(what: string, check: () => T | undefined | false): Promise<T> {
    return waitUntil(`RaftCluster ${this.#namespace}/${this.#name} to show ${what}`, { timeout: timeoutMs }, check);
  }

  /** A short summary of the status, for a failure message. */
  describe(): string {
    const { members = [], conditions = [], removal, removals = [], absentees = [] } = this.status;
    return [
      `RaftCluster ${this.#namespace}/${this.#name}: leader ${this.status.leader ?? '-'}, term ${this.status.term ?? '-'}`,
      ...conditions.map(({ type, status, reason, message }) => `  ${type}=${status} ${reason}: ${message}`),
      ...members.map(
        ({ id, live, verdict, reason, message }) =>
          `  ${id} ${live ? 'live' : 'not live'} ${verdict} ${reason}: ${message}`,
      ),
      ...absentees.map(({ pod, why, message }) => `  absent: ${pod} ${why}: ${message}`),
      `  removal: ${JSON.stringify(removal)}`,
      ...removals.map((finished) => `  finished: ${JSON.stringify(finished)}`),
    ].join('\n');
  }
}

export interface RaftClusterEvent extends KubeObject {
  readonly reason: string;
  readonly note: string;
  readonly regarding: { readonly kind: string; readonly name: string };
}

function isReady({ conditions = [] }: RaftClusterStatus): boolean {
  return conditions.some(({ type, status }) => type === 'Ready' && status === 'True');
}

function matches(condition: Condition, { status, reason, message }: Finding): boolean {
  return (
    (status === undefined || condition.status === status) &&
    (reason === undefined || condition.reason === reason) &&
    (message === undefined || message.test(condition.message))
  );
}

function isSame(some: readonly string[], others: readonly string[]): boolean {
  return some.toSorted().join() === others.toSorted().join();
}
