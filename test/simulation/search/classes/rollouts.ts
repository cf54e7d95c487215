import { bypassKey } from '../../../../src/api/disruption-guard.ts';
import { type Flaw, flawOf } from '../../kubernetes/workload.ts';
import { namespace, type World } from '../../world/world.ts';
import { somePod, someSet, type Stage, type Fault } from '../fault.ts';
import { bypass } from '../user/plugin.ts';

/** What users do to the template and the update strategy of a guarded StatefulSet. */
export const rollouts: readonly Fault[] = [
  { name: 'guard: rollout', weight: 8, happen: (stage) => withSet(stage, rollOut) },
  ...(['crash', 'stray'] as const).map((flaw) => ({
    name: `guard: bad template (${flaw})`,
    weight: 3,
    happen: (stage: Stage) => withSet(stage, (_, name) => breakTemplate(stage, name, flaw)),
  })),
  { name: 'guard: orphaned and recreated', weight: 3, happen: (stage) => withSet(stage, orphan) },
  { name: 'guard: strategy changed', weight: 3, happen: (stage) => withSet(stage, changeStrategy) },
  { name: 'guard: rollout without a rollingUpdate block', weight: 2, happen: (stage) => withSet(stage, rollOutBare) },
];

/** Drawn apart from the other faults. The annotation stays, and must not apply to their rollouts. */
export const bypassFault: Fault = {
  name: 'guard: bypass',
  weight: 1,
  happen: (stage) => withSet(stage, rollOutBypassed),
};

/** When faults stop. A recreated StatefulSet may have brought back a template or a strategy that was undone meanwhile. */
export function fixTemplates(world: World): void {
  const { objects, users } = world.kubernetes;
  for (const { metadata, spec } of objects.list('statefulsets', namespace)) {
    const set = world.set(metadata.name);
    const { type, rollingUpdate } = spec.updateStrategy;
    users.revertTemplate(set);
    if (type === 'OnDelete' || (rollingUpdate?.partition ?? 0) > 0) users.setPartition(set, 0);
  }
  if (world.raftCluster?.spec.disruptionGuard?.rollouts === true) return;
  // The StatefulSet controller alone may wait for a broken pod for ever.
  for (const { metadata } of objects.list('pods', namespace))
    if (flawOf(metadata)) users.deletePod(world.pod(metadata.name));
}

function withSet(stage: Stage, act: (stage: Stage, name: string) => string): string | undefined {
  const name = someSet(stage);
  return name === undefined ? undefined : act(stage, name);
}

function rollOut({ world, random }: Stage, name: string): string {
  const maxUnavailable = random.pick([1, 1, 2, 3]);
  world.kubernetes.users.setMaxUnavailable(world.set(name), maxUnavailable);
  world.kubernetes.users.restart(world.set(name));
  return `restarts ${name} with maxUnavailable ${maxUnavailable}`;
}

function rollOutBypassed({ world, random, later }: Stage, name: string): string {
  const { users } = world.kubernetes;
  if (random.chance(0.6)) later(random.between(5_000, 90_000), () => users.restart(world.set(name)));
  if (random.chance(0.5)) {
    users.annotateTemplate(world.set(name), bypassKey, 'release-1');
    return `updates ${name} with the bypass annotation in its template`;
  }
  users.restart(world.set(name));
  later(random.between(500, 20_000), () => bypass(world));
  return `restarts ${name}, and bypasses the guard`;
}

function rollOutBare({ world }: Stage, name: string): string {
  world.kubernetes.users.setBareRollingUpdate(world.set(name));
  world.kubernetes.users.restart(world.set(name));
  return `restarts ${name} without a rollingUpdate block`;
}

/** A pod that is deleted meanwhile takes the bad template to any ordinal. */
export function breakTemplate(stage: Stage, name: string, flaw: Flaw): string {
  const { world, random, later } = stage;
  const { users } = world.kubernetes;
  const pod = random.chance(0.5) ? somePod(stage) : undefined;
  users.breakTemplate(world.set(name), flaw);
  if (pod !== undefined) users.deletePod(world.pod(pod));
  later(random.between(20_000, 150_000), () => {
    users.revertTemplate(world.set(name));
    if (random.chance(0.5)) users.restart(world.set(name));
  });
  return `gives ${name} a bad template (${flaw})${pod === undefined ? '' : `, and deletes ${pod}`}`;
}

function orphan({ world, random, later }: Stage, name: string): string {
  const { users, objects } = world.kubernetes;
  const deleted = users.deleteSet(world.set(name), 'orphan');
  const recreate = (): void => {
    const current = objects.get('statefulsets', namespace, name);
    if (deleted && !current) users.recreateSetUpdated(deleted);
  };
  later(random.pick([random.between(400, 3_000), random.between(3_000, 60_000)]), recreate);
  return `orphans the pods of ${name}, to recreate it with a new template`;
}

function changeStrategy({ world, random, later }: Stage, name: string): string {
  const { users } = world.kubernetes;
  const set = world.set(name);
  users.setOnDelete(set);
  users.restart(set);
  later(random.between(1_000, 60_000), () =>
    random.chance(0.7) ? users.setPartition(set, 0) : users.setBareRollingUpdate(set),
  );
  return `updates ${name} under OnDelete, and later switches to RollingUpdate`;
}
