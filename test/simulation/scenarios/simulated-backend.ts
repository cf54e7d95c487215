import type { Backend } from '../../scenarios/backend.ts';
import type { Script, Setup } from '../../scenarios/script.ts';
import { epoch } from '../engine/process.ts';
import { cluster } from '../world/world.ts';
import { scenario, type Scenario } from './scenario.ts';
import type { Stage } from './stage.ts';

/** A shared script as a simulated scenario. */
export function simulated({ id, title, setup, steps }: Script): Scenario {
  const { sets, spec = {}, simulation } = setup;
  return scenario(id, title, { sets, spec, ...simulation }, async (stage) => steps(await startSimulated(stage, setup)));
}

export async function startSimulated(stage: Stage, { leader = 'arc-0', graceful = false }: Setup): Promise<Backend> {
  const { world, users, store, pods } = stage;
  await stage.healthy({ leader });
  if (graceful) store.graceful();
  const uids = (): readonly string[] => pods.all.map(({ metadata }) => metadata.uid);
  return {
    isSimulated: true,
    now: () => epoch + world.now,
    status: () => stage.status,
    history: () => stage.statuses.history.map(({ status }) => status),
    leader: async () => store.leader,

    scale: async (replicas, set) => stage.scale(replicas, set),
    runScaleCommand: async (command) => stage.scale(Number(/--replicas=(\d+)/.exec(command)?.[1])),
    async restartAll() {
      const before = uids();
      users.restart(world.set(cluster.name));
      await stage.until('new pods', () => uids().filter((uid) => !before.includes(uid)).length === before.length);
    },
    editSpec: async ({ suspend, mode }) =>
      users.editCluster(cluster, (spec) => ({ ...spec, suspend, removal: { ...spec.removal, mode } })),
    ungraceful: () => store.ungraceful(),
    setFaults: async (faults) => store.faults(faults),
    evict: async (pod) => pods.evict(pod),
    async forceDelete(pod) {
      pods.deleteByForce(pod);
      await stage.until('every voter to run', () => world.store.runningVoters.length === world.store.committed.length);
    },
    crash: async (pod) => pods.crash(pod),
    async crashRepeatedly(pod) {
      for (let crash = 0; crash < 3; crash++) {
        pods.crash(pod);
        await stage.polls(1);
      }
    },
    stayDown: async (pod) => pods.stayDown(pod),
    hold: (pod) => pods.hold(pod),
    release: (pod) => pods.release(pod),

    until: (what, holds) => stage.until(what, holds),
    shows: (what, holds) => stage.shows(what, holds),
    verdict: (...expected) => stage.verdict(...expected),
    condition: (type, finding) => stage.condition(type, finding),
    settled: (voters) => stage.settled({ voters }),
    deletion: async (member) => void (await stage.deletion(member)),
    polls: () => stage.polls(2),
    manyPolls: () => stage.polls(6),

    expect: (holds, otherwise) => stage.expect(holds, otherwise),
    expectDeletes: (...expected) => stage.expectDeletes(expected),
    expectRemovals: (...expected) => stage.expectRemovals(...expected),
    async expectEvents(...reasons) {
      // An event is written shortly after its status.
      await stage.until(`events ${reasons.join(', ')}`, () => stage.missingEvents(reasons).length === 0, 2_000);
    },
    snapshot: async () => undefined,
    phase: () => undefined,
    inSimulation: async (steps) => steps(stage),
    onTestBed: async () => undefined,
  };
}
