import { isHealthy, outdatedPods } from '../../kubernetes/sets/pod-of-set.ts';
import type { PodObject } from '../../kubernetes/storage/objects-of.ts';
import { lostMessages } from '../../oracles/evictions/copies.ts';
import type { Oracles } from '../../oracles/oracles.ts';
import { namespace, type World } from '../../world/world.ts';
import { advisedIn, remediesOf, type Remedy, unadvisedBypass } from './remedies.ts';
import { takeStep } from './take-step.ts';

/** The user acts once a rollout has made no progress for this long: a poll, a release and a restart. Milliseconds. */
const patience = 150_000;
/** Milliseconds. */
const restartTime = 60_000;
const mostRemedies = 10;
/** Either can do more harm than Kubernetes would. */
const forbiddenAdvice: ReadonlySet<string> = new Set(['DeletePods', 'LiftGuard', 'LiftGuardByHand']);

/**
 * L4: while the guard holds a rollout after faults have stopped, a user follows the first remedy of `DisruptionGuarded`. Each
 * command changes something and is needed once, none loses data without a warning, and in the end the rollout finishes,
 * unless Kubernetes would wait without the guard too.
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
    if (advisedIn(world.status, 'DisruptionGuard').some(({ command }) => forbiddenAdvice.has(command.kind)))
      return fail('the advice is to delete a pod or to lift the guard');
    const outcome = followed.length < mostRemedies ? followFirst(world, followed) : 'the remedies do not end';
    if (typeof outcome === 'string') return fail(outcome);
    if (outcome === undefined) {
      if (!kubernetesWaits(world)) return fail('the rollout is held without a remedy');
      world.counts.add('rollout left waiting, as without the guard');
      break;
    }
    followed.push(outcome);
    world.trace.log('user', `follows "${outcome.text}"`);
    world.counts.add(`remedy followed: ${outcome.steps.map(({ kind }) => kind).join(', ')}`);
    // A pod that is being replaced is not held, but may return outdated.
    await world.pass(restartTime);
  }
  if (followed.length === 0) return;
  await world.pass(restartTime);
  checkData();
  if (!oracles.isBroken) oracles.ownEvictions.checkLostData();
}

/** Returns the remedy that was followed, or why it leads nowhere. Undefined if none applies. */
function followFirst(world: World, followed: readonly Remedy[]): Remedy | string | undefined {
  // The user can neither follow a runbook nor repair a member. The override must work instead, and warn of any loss.
  const override =
    (needsRunbook(world) || needsRepair(world)) && isVetoed(world) ? [unadvisedBypass(world.status)] : [];
  for (const remedy of [...remediesOf(world.status), ...override]) {
    const isRepeated = followed.some(({ steps }) => JSON.stringify(steps) === JSON.stringify(remedy.steps));
    if (isRepeated && remedy.isCommand) return `the user has already followed "${remedy.text}"`;
    // Advice in words offers alternatives, and a step with commands needs them all.
    if (!remedy.isCommand && !isRepeated && remedy.steps.some((step) => takeStep(world, step))) return remedy;
    if (!remedy.isCommand) continue;
    const changes = remedy.steps.filter((step) => takeStep(world, step));
    return changes.length > 0 ? remedy : `"${remedy.text}" changes nothing`;
  }
  return undefined;
}

/** The status reports a disaster that has really happened. */
function needsRunbook({ status, store }: World): boolean {
  const health = status.conditions?.find(({ type }) => type === 'QuorumHealthy');
  const clusters = new Set([...store.nodes.values()].flatMap(({ raft }) => raft.disk.lineage ?? []));
  if (health?.reason === 'SplitBrain') return clusters.size > 1;
  return health?.status === 'False' && !store.hasQuorum;
}

/** The status says to fix a pod that really fails with a good template, such as an etcd member that has lost its log. */
function needsRepair(world: World): boolean {
  return advisedIn(world.status, 'DisruptionGuard')
    .flatMap(({ command }) => (command.kind === 'FixPodOrTemplate' ? command.pods : []))
    .flatMap((name) => world.kubernetes.objects.get('pods', namespace, name) ?? [])
    .some((pod) => !isHealthy(pod) && !outdated(world).includes(pod));
}

/** Waits while the rollout makes progress. False once nothing is held. */
async function staysHeld(world: World, oracles: Oracles): Promise<boolean> {
  while (heldPods(world) !== '' && !oracles.isBroken) if (!(await progresses(world, oracles, patience))) return true;
  return false;
}

function isVetoed({ kubernetes: { sets, rolloutPolicy } }: World): boolean {
  return sets.wouldDelete().some((pod) => rolloutPolicy.denies(pod));
}

function kubernetesWaits({ kubernetes }: World): boolean {
  return kubernetes.sets.wouldDelete().length === 0;
}

async function progresses(world: World, oracles: Oracles, within: number): Promise<boolean> {
  const before = heldPods(world);
  return world.until(() => oracles.isBroken || heldPods(world) !== before, within);
}

/** The UIDs of the outdated ones. */
function heldPods(world: World): string {
  return outdated(world)
    .flatMap((pod) => (world.kubernetes.rolloutPolicy.covers(pod) ? pod.metadata.uid : []))
    .join();
}

function outdated({ kubernetes: { objects } }: World): readonly PodObject[] {
  return outdatedPods(objects).flatMap((name) => objects.get('pods', namespace, name) ?? []);
}

function lostData(world: World, { ownEvictions }: Oracles): number {
  return lostMessages(world) + ownEvictions.erasures.lost.length;
}
