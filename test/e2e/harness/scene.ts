import { expect } from '@jest/globals';

import { allowDeletionKey } from '../../../src/api/deletion-guard.ts';
import { tokenSecret } from '../../testbed/arc-cluster.ts';
import type { LoggedRequest } from '../../testbed/request-log.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { stores } from '../stores.ts';
import { deletionsIn, shortestDelays, violationsIn } from './invariants/deletions.ts';
import type { Deletion, ExpectedDeletion } from './invariants/deletions.ts';
import { expectSafe, throwUnsafe, unsafeMark } from './invariants/unsafe.ts';
import { Golden } from './snapshots/golden.ts';
import { leaksIn } from './invariants/leaks.ts';
import { maskedDescription, maskedTable } from './snapshots/masked.ts';
import { MemberNames } from './stores/member-names.ts';
import type { OperatorOptions, SceneOperator } from './operator/operator-process.ts';
import { RaftCluster } from './raft-cluster.ts';
import type { SpecOptions } from './raft-cluster.ts';
import { withoutRefusedRequests } from './invariants/refusals.ts';
import type { Capabilities, StoreRow } from './run/store-row.ts';
import { selectedVersion } from './run/store-versions.ts';
import type { Store, StoreOptions } from './stores/store.ts';
import type { Suite } from './suite.ts';
import { timingsOf } from './run/timings.ts';
import { unknownReasons } from './invariants/unknown-reasons.ts';
import { podDiagnostics, operatorDiagnostics } from './run/diagnostics.ts';
import type { Generation, Scenario } from './scenario.ts';

/** Milliseconds. Less than the poll interval of 10 s, because jitter makes polls up to 10% early. */
const betweenPolls = 8_000;

/** The readers of a generation B store. */
const readerSet = { name: 'arc-reader', role: 'reader', seedSet: 'arc' } as const;
const readerIds = ['arc-reader-0', 'arc-reader-1'];

export interface Healthy {
  readonly store: Store;
  /** The StatefulSet of non-voters, if there is one. */
  readonly readers: Store | undefined;
  readonly raft: RaftCluster;
  readonly operator: SceneOperator;
}

/** The fixtures of one scenario: a namespace with its stores, RaftClusters and operators. */
export class Scene {
  readonly suite: Suite;
  readonly namespace: string;
  /** The capabilities of the store that the scenario runs on. */
  readonly capabilities: Capabilities;
  readonly #row: StoreRow;
  readonly #version: string | undefined;
  readonly #generation: Generation;
  readonly #stores: Store[] = [];
  readonly #names = new MemberNames();
  readonly #operators: SceneOperator[] = [];
  readonly #raftClusters: RaftCluster[] = [];
  readonly #tokens: string[] = [];
  readonly #golden: Golden | undefined;
  readonly #startedAt = performance.now();
  readonly #onCleanup: (() => void)[] = [];
  #expected: readonly ExpectedDeletion[] = [];
  #byHand: readonly string[] = [];
  #onlyFollowers = false;
  #timed = true;
  #shortestDelay: number = shortestDelays.usual;

  private constructor(suite: Suite, namespace: string, scenario: Scenario) {
    const { title, generation = 'A', store = 'arc', version, skipsSnapshots = false } = scenario;
    this.suite = suite;
    this.#row = stores[store];
    this.#version = typeof version === 'string' ? version : selectedVersion(store);
    this.capabilities = this.#row.capabilities;
    this.namespace = namespace;
    this.#generation = generation;
    this.#golden = skipsSnapshots ? undefined : new Golden(title, suite.golden);
  }

  /** Runs a scenario in its own namespace, and checks the invariants that apply to all scenarios. */
  static async run(suite: Suite, namespace: string, scenario: Scenario): Promise<void> {
    const scene = new Scene(suite, namespace, scenario);
    const { title } = scenario;
    try {
      await suite.bed.namespace(namespace);
      await scenario.run(scene);
      await scene.#end();
    } catch (error) {
      throw new Error(`${title}\n${await scene.#describe()}`, { cause: error });
    } finally {
      scene.#record(title);
      await scene.#cleanUp();
    }
  }

  /** Starts a store, and waits until all its pods are Ready. */
  async store(replicas: number, options: StoreOptions = {}): Promise<Store> {
    const context = { scene: this, names: this.#names, generation: this.#generation, version: this.#version };
    const store = this.#row.create(context, options);
    this.#stores.push(store);
    await store.start(replicas);
    return store;
  }

  async raftCluster(spec: SpecOptions = {}, name = 'arc'): Promise<RaftCluster> {
    await this.suite.crds();
    const raftCluster = new RaftCluster(this.suite, this.namespace, name, this.#row, this.#names);
    this.#raftClusters.push(raftCluster);
    await raftCluster.apply(spec);
    return raftCluster;
  }

  async operator(options: OperatorOptions = {}): Promise<SceneOperator> {
    const operator = await this.suite.operator(this.namespace, options);
    this.#operators.push(operator);
    return operator;
  }

  /** Starts the store `arc`, its RaftCluster and an operator, and waits until all are healthy. Generation B adds two readers. */
  async healthy(replicas: number, spec: SpecOptions = {}, options: StoreOptions = {}): Promise<Healthy> {
    const [store, operator] = await Promise.all([
      this.store(replicas, options),
      this.suite.crds().then(() => this.operator()),
    ]);
    await store.leader();
    const readers =
      this.#generation === 'B' ? await this.store(readerIds.length, { ...options, ...readerSet }) : undefined;
    const members = [{ statefulSet: 'arc' }, { statefulSet: readerSet.name }];
    const raft = await this.raftCluster({ ...(readers && { members }), ...spec });
    if (readers) raft.beside(readerIds);
    await raft.settledAs({ voters: ids(replicas) }, store);
    return { store, readers, raft, operator };
  }

  /**
   * Writes the token Secret for a store and its RaftCluster. The scenario fails if the operator leaks any of its
   * values.
   */
  async token(secret: string, token: string, others: Readonly<Record<string, string>> = {}): Promise<void> {
    this.keepSecret(token, ...Object.values(others));
    const manifest = tokenSecret(this.namespace, secret, token);
    await this.suite.bed.kube.apply([{ ...manifest, stringData: { 'bootstrap-token': token, ...others } }]);
  }

  /** Fails the scenario if one of these values appears in an operator's output. */
  keepSecret(...secrets: readonly string[]): void {
    this.#tokens.push(...secrets);
  }

  get requests(): readonly LoggedRequest[] {
    return this.suite.bed.requestLog(this.namespace);
  }

  /** The removal requests. One that the store refused at first counts once, as its successful retry. */
  get deletions(): readonly Deletion[] {
    return withoutRefusedRequests(this.#row.type, this.#sent);
  }

  get #sent(): readonly Deletion[] {
    return deletionsIn(this.requests).filter(({ member }) => !this.#byHand.includes(member));
  }

  /** Leaves these members out of `deletions`, because the user removes them next. */
  removesByHand(...members: readonly string[]): void {
    this.#byHand = members;
  }

  /** Expects exactly these DELETEs so far, in order. The last expectation is checked again when the scenario ends. */
  expectDeletes(expected: readonly ExpectedDeletion[]): void {
    this.#expected = expected;
    expectSafe(this.deletions.filter(({ member }) => !expected.some((each) => each.member === member))).toEqual([]);
    expect(this.deletions).toEqual(expected.map((deletion) => expect.objectContaining(deletion)));
  }

  async deletion(what: string, holds: (deletion: Deletion) => boolean): Promise<Deletion> {
    return waitUntil(what, { timeout: 60_000 }, () => this.deletions.find(holds));
  }

  /** Waits until the store has seen this many more polls, which is long enough for a wrong removal to be sent. */
  async pollsLater(polls = 2): Promise<void> {
    let last = Date.now();
    for (let poll = 0; poll < polls; poll++) {
      const next = await waitUntil('a poll', { timeout: 45_000, interval: 250 }, () =>
        this.requests.find(({ at, path }) => this.#row.pollPaths.includes(path) && at >= last + betweenPolls),
      );
      last = next.at;
    }
  }

  /**
   * Waits until `kubectl get raft -o wide` and `kubectl describe raft` match the next golden snapshot. Call it in a
   * stable state, because one that lasts only seconds may be missed.
   */
  async show(moment: string): Promise<void> {
    const inNamespace = ['-n', this.namespace];
    await this.#golden?.show(moment, async () => {
      const table = await this.suite.kubectl(['get', 'raft', '-o', 'wide', ...inNamespace]);
      const description = await this.suite.kubectl(['describe', 'raft', ...inNamespace]);
      return { table: maskedTable(table), description: maskedDescription(description) };
    });
  }

  /** Times only removals that follow another one. Use it if the test cannot observe when the first becomes allowed. */
  timeOnlyLaterRemovals(): void {
    this.#onlyFollowers = true;
  }

  /** Declares that only the operator scales down, so a shorter removal delay applies. */
  onlyPlannedSteps(): void {
    this.#shortestDelay = shortestDelays.planned;
  }

  /** Excludes the scenario from timings, because a fault or a manual step delays its removals. */
  skipTimings(): void {
    this.#timed = false;
  }

  /** Registers a cleanup that runs when the scenario ends, whether it passes or fails. */
  onCleanup(end: () => void): void {
    this.#onCleanup.push(end);
  }

  async #end(): Promise<void> {
    const running = this.#operators.filter(({ over }) => !over);
    const metrics = await Promise.all(running.map((operator) => operator.metrics()));
    for (const operator of running) await operator.stop();
    for (const store of this.#stores) await store.verifyData().catch(throwUnsafe);
    this.expectDeletes(this.#expected);
    this.#golden?.end();
    expectSafe(this.#violations()).toEqual([]);
    const records = this.#removals.map(({ member, startedAt }) => `${member} ${startedAt}`);
    expect(records).toEqual([...new Set(records)]);
    const events = (await Promise.all(this.#raftClusters.map((raftCluster) => raftCluster.events()))).flat();
    expect(unknownReasons(this.#raftClusters, events)).toEqual([]);
    const shown = JSON.stringify([
      this.#operators.map(({ output }) => output),
      metrics,
      this.#raftClusters.map(({ history }) => history),
      events,
    ]);
    expectSafe(leaksIn(shown, this.#tokens)).toEqual([]);
  }

  get #removals() {
    return this.#raftClusters.flatMap(({ status }) => status.removals ?? []);
  }

  #violations(): readonly string[] {
    return violationsIn(this.#sent, {
      namespace: this.namespace,
      presence: this.suite.presence,
      removals: this.#removals,
      shortestDelay: this.#shortestDelay,
      toFollowers: this.deletions.filter((_, index) => this.#expected[index]?.onLeader === false),
    });
  }

  #record(title: string): void {
    const { deletions } = this;
    const unexpected = deletions.filter(({ member }, index) => this.#expected[index]?.member !== member).length;
    const seconds = (performance.now() - this.#startedAt) / 1_000;
    const [raftCluster] = this.#raftClusters;
    const evidence = {
      namespace: this.namespace,
      presence: this.suite.presence,
      requests: this.requests,
      operators: this.#operators,
      silence: this.capabilities.failureDetectionMs ?? 0,
      onlyFollowers: this.#onlyFollowers,
    };
    const timings = raftCluster && this.#timed ? timingsOf(deletions, raftCluster, evidence) : [];
    const data = this.#stores.flatMap(({ verified }) => verified ?? []);
    this.suite.results.push({ title, seconds, deletions, unexpected, timings, data });
  }

  async #cleanUp(): Promise<void> {
    for (const end of this.#onCleanup) end();
    await Promise.all(this.#operators.map((operator) => operator.kill()));
    this.suite.bed.agent.ungraceful(this.namespace);
    const { kube } = this.suite.bed;
    const namespace = { apiVersion: 'v1', kind: 'Namespace', name: this.namespace };
    await kube.delete(namespace).catch(async () => {
      await kube.patch(namespace, { metadata: { annotations: { [allowDeletionKey]: 'true' } } });
      await kube.delete(namespace);
    });
  }

  async #describe(): Promise<string> {
    const sent = this.#sent.map((deletion) => `  ${JSON.stringify(deletion)}`);
    const logs = await operatorDiagnostics(this.#operators);
    const unsafe = this.#violations().map((violation) => `${unsafeMark}${violation}`);
    const clusters = this.#raftClusters.map((raftCluster) => raftCluster.describe());
    const pods = await podDiagnostics(this.suite.bed, this.namespace);
    return [...unsafe, ...clusters, ...pods, 'DELETEs:', ...sent, ...logs].join('\n');
  }
}

/** The IDs of the first members of StatefulSet `arc`. */
export function ids(replicas: number): readonly string[] {
  return Array.from({ length: replicas }, (_, ordinal) => `arc-${ordinal}`);
}
