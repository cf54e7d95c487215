import type { ConditionType } from '../../src/api/conditions.ts';
import type { RaftClusterStatus } from '../../src/api/raftcluster.ts';
import type { Healthy, Scene } from '../e2e/harness/scene.ts';
import type { Capabilities } from '../e2e/harness/run/store-row.ts';
import type { Finding, Stage } from '../simulation/scenarios/stage.ts';
import type { DeleteFault, FaultSettings } from '../simulation/store/faults.ts';

type Member = NonNullable<RaftClusterStatus['members']>[number];

/** What a script can do and assert. The simulation and the test bed each implement it, and add their own invariants. */
export interface Backend {
  readonly isSimulated: boolean;
  readonly capabilities: Pick<Capabilities, 'rejoins' | 'canBePartitioned'>;
  /** Wall time in milliseconds. */
  now(): number;
  status(): RaftClusterStatus;
  /** Every status so far, oldest first. */
  history(): readonly RaftClusterStatus[];
  /** The leader according to the store. */
  leader(): Promise<string | undefined>;
  /** When the store received each removal request. Milliseconds, comparable only with each other. */
  deletionTimes(): readonly number[];

  scale(replicas: number, statefulSet?: string): Promise<void>;
  /** Sets `spec.ordinals.start` and `spec.replicas` in one write. */
  setOrdinals(start: number, replicas: number): Promise<void>;
  /** Resolves with a function that recreates it. */
  deleteStatefulSet(propagation: 'Background' | 'Orphan'): Promise<(replicas: number) => Promise<void>>;
  /** Runs a `kubectl scale` command that a status message suggests. */
  runScaleCommand(command: string): Promise<void>;
  /** `kubectl rollout restart`. Resolves when every pod has been replaced. */
  restartAll(): Promise<void>;
  editSpec(change: { readonly suspend: boolean; readonly mode: 'Automatic' | 'Observe' }): Promise<void>;
  /** Replaces `spec.decommission`. */
  decommission(...ids: readonly string[]): Promise<void>;
  recreateRaftCluster(): Promise<void>;
  /** Rewrites an annotation of the RaftCluster at this interval, in milliseconds, while the steps run. */
  whileAnnotating(interval: number, steps: () => Promise<void>): Promise<void>;
  /** From now on, a node that is stopped does not leave the cluster first. */
  ungraceful(): void;
  /** Replaces the faults of these nodes, or by default of every running node. */
  setFaults(faults: Partial<FaultSettings>, ...pods: readonly string[]): Promise<void>;
  /** Cuts the node off from Raft. Its admin API keeps responding. */
  isolate(pod: string): Promise<void>;
  reconnect(pod: string): Promise<void>;
  /** Isolates a leader whose followers have stuck logs, then clears their faults. */
  cutOffLeader(leader: string, followers: readonly string[]): Promise<void>;
  freeze(pod: string): void;
  thaw(pod: string): void;
  evict(pod: string): Promise<void>;
  /** Resolves when the replacement runs. */
  forceDelete(pod: string): Promise<void>;
  /** Kills the pod's process, which restarts in place. */
  crash(pod: string): Promise<void>;
  /** Kills the pod's process after each of several restarts. */
  crashRepeatedly(pod: string): Promise<void>;
  /** Kills the pod's process, and holds the next one. */
  stayDown(pod: string): Promise<void>;
  /** No process starts for this pod name until `release`. */
  hold(pod: string): void;
  release(pod: string): void;

  until(what: string, holds: () => boolean): Promise<void>;
  /** Waits for a status of the current generation. */
  shows(what: string, holds: (status: RaftClusterStatus) => boolean): Promise<void>;
  verdict(id: string, verdict: Member['verdict'], reason: Member['reason'], message?: RegExp): Promise<void>;
  condition(type: ConditionType, finding: Finding): Promise<void>;
  /** Waits until the store and a Ready status have exactly these voters, with no removal in flight. */
  settled(voters: readonly string[], liveVoters?: number): Promise<void>;
  /** Waits until the node's latest configuration, committed or not, has exactly these voters. */
  nodeLists(pod: string, voters: readonly string[]): Promise<void>;
  podsReady(count: number): Promise<void>;
  /** Waits until the store receives a removal request for the member. */
  deletion(member: string): Promise<void>;
  /** Waits two polls, long enough for a wrong removal to be sent. */
  polls(): Promise<void>;
  /** Like `polls`, but longer in the simulation, where time is cheap. Default: six polls. */
  manyPolls(simulatedPolls?: number): Promise<void>;

  expect(holds: boolean, otherwise: string): void;
  expectStatus(expected: Pick<RaftClusterStatus, 'voters' | 'liveVoters' | 'faultTolerance' | 'leader'>): void;
  /** The store has received exactly these removal requests, in order. The last call also holds at the end. */
  expectDeletes(...expected: readonly ExpectedDelete[]): void;
  /** The finished removals in the status, oldest first: `arc-4 Removed`. */
  expectRemovals(...expected: readonly string[]): void;
  expectEvents(...reasons: readonly string[]): Promise<void>;
  /** Compares kubectl's output with the golden file. The simulation's golden files cover the whole run instead. */
  snapshot(name: string): Promise<void>;
  /** Starts a phase. The conformance run compares the requests to the store phase by phase. */
  phase(name: string): void;

  /** Steps for one backend. The conformance run skips both kinds, so that its two runs are comparable. */
  inSimulation(steps: (stage: Stage) => Promise<void> | void): Promise<void>;
  onTestBed(steps: (scene: Scene, cluster: Omit<Healthy, 'operator'>) => Promise<void> | void): Promise<void>;
}

export interface ExpectedDelete {
  readonly member: string;
  /** The node that received it. */
  readonly node?: string;
  /** Undefined if there was no response. */
  readonly status?: number | undefined;
  readonly fault?: DeleteFault;
}
