/**
 * Seeds that are known to fail, and why that is acceptable. Harm that the operator causes is never such a reason: fix it.
 * Each entry names its failure, so that any other failure of the same seed is still reported.
 */
import type { StoreType } from '../simulation/world/world.ts';

export interface KnownFailure {
  readonly seed: number;
  /** Matches each violation of a simulated seed, or each reason for which a guarded twin is judged worse. */
  readonly failure: RegExp;
  readonly reason: string;
}

const unknownHistory =
  'A crash-looping etcd pod has no PVC, and the guard cannot verify that it never held data, so it holds the fix. ' +
  'The pod is empty and could not rejoin with the fix either. The store keeps its quorum.';

const behindUnreadyPod =
  'Two pods run stray clusters. The guard gives one of them the fix, but that pod cannot rejoin, so the other waits ' +
  'until the user repairs it. With OrderedReady, Kubernetes waits for such a pod too. The store keeps its quorum.';

/** Seeds of the simulation: `node test/simulation/search/replay.ts --whole SEED`. Negative ones need `--guard` instead. */
export const simulatedSeeds: readonly KnownFailure[] = [
  {
    seed: 3723,
    failure: /^S21: arc-3 is removed, although operator-1 was shown that the leader heard it/,
    reason:
      'The process outlives its pod by 5 s, in which no read of the leader succeeds. The first report cannot date that ' +
      'contact, and the first 15 s of a delay allow for this. The member had stopped when it was removed.',
  },
  {
    seed: 4848,
    failure: /^L: arc-10 sent after the cluster had settled/,
    reason:
      'The wall clock of an operator jumps an hour ahead, so it reports a scaling step as overdue, which L takes for the ' +
      'end. The step follows a second later, and is safe. Deadlines use wall time, so that they survive a failover.',
  },
  { seed: -841_122, failure: /^L3: the fixed template does not reach arc-reader-0:/, reason: unknownHistory },
  { seed: -842_379, failure: /^L3: the fixed template does not reach arc-1-10:/, reason: unknownHistory },
  { seed: -842_058, failure: /^L3: the fixed template does not reach arc-3:/, reason: behindUnreadyPod },
  { seed: -930_240, failure: /^L3: the fixed template does not reach arc-3:/, reason: behindUnreadyPod },
  {
    seed: -8_810_091,
    failure: /^L3: the fixed template does not reach /,
    reason:
      'L3 ignores that an etcd learner may be promoted at any time, so that all three voters are needed. The pod that is ' +
      'not Ready is a live voter. Kubernetes alone would replace no pod either, and the RaftCluster is Stalled.',
  },
  {
    seed: -841_350,
    failure: /^D6: \S+ evicts arc-1:/,
    reason:
      'The user restarts the only etcd voter with an empty data directory, and the operator takes the new cluster for ' +
      'the store. It later evicts an empty stray pod beside that cluster. Neither pod runs a member of the original one.',
  },
];

interface KnownScenarioFailure extends KnownFailure {
  readonly scenario: string;
  readonly store: StoreType;
}

/** Scenarios of the simulation that fail on one store, and that their own runs therefore omit there. */
export const scenarioSeeds: readonly KnownScenarioFailure[] = [
  {
    scenario: '65l',
    store: 'Vault',
    seed: 1,
    failure: /^S21: arc-4 is removed, although operators have observed the store for less than the delay/,
    reason:
      'Vault reports no term, so a paused operator misses that leadership left and returned, and that the leader in ' +
      'between heard the member. The pod was gone for the whole delay, and the member had stopped when it was removed.',
  },
];

const erasedLater =
  'The data is on an emptyDir, so the rollout erases both twins. The guard holds it until the user bypasses the ' +
  'warning, and by then the guarded twin has more writes to lose.';

/** Seeds of the twin runs. Their verdicts vary with timing, so a pass is reported and does not fail the run. */
export const twinSeeds: readonly KnownFailure[] = [
  { seed: 84_042, failure: /^guarded lost \d+ of the writes/, reason: erasedLater },
  { seed: 84_176, failure: /^guarded lost \d+ of the writes/, reason: erasedLater },
  {
    seed: 84_063,
    failure: /^guarded is not updated$/,
    reason: 'One of three voters has crashed, so the rollout waits for it instead of stopping a second voter.',
  },
  {
    seed: 84_171,
    failure: /^guarded (is not updated|has a missing or unready pod)$/,
    reason:
      'Kubernetes leaves crashed non-voters on a reverted template. The guard does not hold them, but the status does ' +
      'not advise deleting them, and only the plain twin has a user who does so without advice.',
  },
];
