import { isHealthy, outdatedPods } from '../../kubernetes/sets/pod-of-set.ts';
import type { PodObject } from '../../kubernetes/storage/objects-of.ts';
import { lostMessages } from '../../oracles/evictions/copies.ts';
import type { Oracles } from '../../oracles/oracles.ts';
import { namespace, type World } from '../../world/world.ts';
import { remediesOf, type Remedy } from './remedies.ts';
import { takeStep } from './take-step.ts';

/** The user acts once a rollout has made no progress for this long: a poll, a release and a restart. Milliseconds. */
const patience = 150_000;
/** Covers the longest backoff of the StatefulSet controller, and a rollout after it. Milliseconds. */
const longestRollout = 22 * 60_000;
const mostRemedies = 10;

/**
 * L4: while the guard holds a rollout after faults have stopped, a user follows the first remedy of `DisruptionGuarded`. Each
 * command changes something and is needed once, none loses data without a warning, and in the end the rollout finishes.
 */
export async function followRemedies(world: World, oracles: Oracles): Promise<void> {
  const followed: Remedy[] = [];
  const lostBefore = lostData(world, oracles);
  let read = '';
  const fail = (message: string): void => {
    if (!oracles.isBroken) oracles.fail('L4', `${message}. DisruptionGuarded was: ${read}`);
  };
  const checkData = (): void => {
    if (followed.length > 0 && lostData(world, oracles) > lostBefore && !followed.some(({ isRisky }) => isRisky))
      fail(`data was lost without a warning, after "${followed.at(-1)?.text}"`);
  };
  while (await staysHeld(world, oracles)) {
    checkData();
    read = world.status.conditions?.find(({ type }) => type === 'DisruptionGuarded')?.message ?? '';
    world.trace.log('user', `reads "${read}"`);
    const outcome = followed.length < mostRemedies ? followFirst(world, followed) : 'the remedies do not end';
    if (typeof outcome === 'string') return fail(outcome);
    followed.push(outcome);
    world.trace.log('user', `follows "${outcome.text}"`);
    world.counts.add(`remedy followed: ${outcome.steps.map(({ kind }) => kind).join(', ')}`);
  }
  if (followed.length === 0) return;
  if (!(await finishRollout(world, oracles))) fail(`the rollout does not finish after "${followed.at(-1)?.text}"`);
  checkData();
  if (!oracles.isBroken) oracles.ownEvictions.checkLostData();
}

/** Returns the remedy that was followed, or why none leads anywhere. */
function followFirst(world: World, followed: readonly Remedy[]): Remedy | string {
  for (const remedy of remediesOf(world.status)) {
    const isRepeated = followed.some(({ steps }) => JSON.stringify(steps) === JSON.stringify(remedy.steps));
    if (isRepeated && remedy.isCommand) return `the user has already followed "${remedy.text}"`;
    // Advice in words offers alternatives, and a sentence with commands needs them all.
    if (!remedy.isCommand && !isRepeated && remedy.steps.some((step) => takeStep(world, step))) return remedy;
    if (!remedy.isCommand) continue;
    const changes = remedy.steps.filter((step) => takeStep(world, step));
    return changes.length > 0 ? remedy : `"${remedy.text}" changes nothing`;
  }
  return 'the rollout is held without a remedy';
}

/** Waits while the rollout makes progress. False once nothing is held. */
async function staysHeld(world: World, oracles: Oracles): Promise<boolean> {
  const { rolloutPolicy } = world.kubernetes;
  const held = (): string =>
    outdated(world)
      .flatMap((pod) => (rolloutPolicy.denies(pod) ? pod.metadata.uid : []))
      .join();
  for (let before = held(); before !== '' && !oracles.isBroken; before = held()) {
    const pods = before;
    if (!(await world.until(() => oracles.isBroken || held() !== pods, patience))) return true;
  }
  return false;
}

/** As without the guard: Kubernetes may wait for ever for a pod that is not Ready, so the user deletes it if it is outdated. */
async function finishRollout(world: World, oracles: Oracles): Promise<boolean> {
  const { objects, users } = world.kubernetes;
  const unhealthy = (): readonly PodObject[] => objects.list('pods', namespace).filter((pod) => !isHealthy(pod));
  const deadline = world.now + longestRollout;
  while (world.now < deadline && !oracles.isBroken) {
    const before = unhealthy();
    await world.pass(60_000);
    const waiting = outdated(world);
    if (waiting.length === 0) return true;
    const stuck = unhealthy().filter(({ metadata }) => before.some((pod) => pod.metadata.uid === metadata.uid));
    // No template helps a pod that fails with the current one, such as an etcd member that has lost its volume.
    if (stuck.some((pod) => !waiting.includes(pod))) return true;
    for (const { metadata } of stuck) users.deletePod(world.pod(metadata.name));
  }
  return false;
}

function outdated({ kubernetes: { objects } }: World): readonly PodObject[] {
  return outdatedPods(objects).flatMap((name) => objects.get('pods', namespace, name) ?? []);
}

function lostData(world: World, { ownEvictions }: Oracles): number {
  return lostMessages(world) + ownEvictions.erasures.lost.length;
}
