import { render } from '../../../../src/api/advice/message.ts';
import { assess } from '../../../../src/membership/assess/assess.ts';
import { explain } from '../../../../src/membership/diagnose/advice/explain.ts';
import type { SetFacts } from '../../../../src/membership/model/observation.ts';
import type { PodStorage } from '../../../../src/membership/model/storage.ts';
import { planRestart } from '../../../../src/membership/plan/disruption/restart/restart.ts';
import type { OperatorFacts, Restart } from '../../../../src/membership/plan/disruption/restart/request.ts';
import type { RestartPlan } from '../../../../src/membership/plan/disruption/restart/restart.ts';
import { cluster } from '../../cluster.ts';
import type { Cluster } from '../../cluster.ts';
import { all } from './guarded.ts';

export const replaced = { uid: 'replaced' };

export function store(voters = 3, set: Partial<SetFacts> = {}, transfersLeadership = false): Cluster {
  const world = cluster()
    .set('arc', { replicas: voters, revision: 'old', claims: ['data'], ...set })
    .voters(voters);
  world.environment = { ...world.environment, traits: { ...world.environment.traits, transfersLeadership } };
  return world;
}

export function withStorage(storage: PodStorage, rejoins = true): Cluster {
  const world = store();
  world.storage.set('arc-0', storage);
  world.environment = { ...world.environment, traits: { ...world.environment.traits, rejoins } };
  return world;
}

/** A restart of the pods in `scope`, selected by their initial UIDs. */
export function request(world: Cluster, restart: Partial<Restart> = {}): Restart {
  const { scope = [...world.observe().pods.keys()] } = restart;
  const selected = new Set(scope.map((pod) => `${pod}-uid`));
  const usual = { scope, selected, unreached: new Map(), operator: undefined, failingSince: undefined };
  return { ...usual, now: world.now(), ...restart };
}

export function plan(world: Cluster, restart: Partial<Restart> = {}) {
  return rendered(planRestart(assess(world.context()), request(world, restart)), world);
}

/** The plan with its message as a user reads it. */
export function rendered({ next, ...rest }: RestartPlan, world: Cluster) {
  if (!('message' in next)) return { ...rest, next };
  return { ...rest, next: { ...next, message: render(explain(next.message, assess(world.context()))) } };
}

/** The first action within a minute, or else the last message. */
export function outcome(world: Cluster, restart: Partial<Restart> = {}): string {
  for (let seconds = 0, timer: Restart['failingSince']; ; seconds += 10, world.after(10_000)) {
    const { next, failingSince } = plan(world, { ...restart, failingSince: timer });
    if (next.kind === 'EvictPod') return `evict ${next.podUid} after ${seconds}s`;
    if (next.kind === 'DeletePod') return `delete ${next.podUid} after ${seconds}s`;
    if (next.kind === 'TransferLeadership') return `transfer from ${next.leader.pod}`;
    if (next.kind === 'done') return 'done';
    if (next.kind === 'refused' || seconds === 60) return `${next.kind}: ${next.message}`;
    timer = failingSince;
  }
}

export function operator(facts: Partial<OperatorFacts> = {}, minAvailable = 2, healthy = 3): Pick<Restart, 'operator'> {
  const budget = { pods: new Map(all.map((pod) => [pod, `${pod}-uid`])), minAvailable, labels: 'a=b', healthy };
  return { operator: { name: 'db', budget, spareVoters: 0, isSuspended: false, isChanging: false, ...facts } };
}
