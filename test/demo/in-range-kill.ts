import { setTimeout as sleep } from 'node:timers/promises';
import { describeMember } from './describe.ts';
import { expectNoHarm, expectThat } from './expect-that.ts';
import { guardEvictions, refuseEviction } from './refused-eviction.ts';
import { isReady, NAMESPACE, podOf, type Stage, votersEverywhere } from './stage.ts';
import { watchRaft } from './watch-raft.ts';

/** Milliseconds that the pod stays down. Longer than the removal delay. */
const DEAD_FOR = 13_000;

/** What was observed while a desired pod was down. */
export interface InRangeKill {
  readonly pod: string;
  /** Milliseconds. */
  readonly deadFor: number;
  /** The number of removal requests until the pod was back. */
  readonly removals: number;
  readonly voters: number;
  readonly toleranceMeanwhile: number;
  readonly toleranceAfter: number;
}

/** Keeps a desired pod down for longer than the removal delay. Its voter must be kept. */
export async function killInRange(stage: Stage): Promise<InRangeKill> {
  const { bed, screen, store } = stage;
  const { leader, members = [], voters = 0 } = await stage.status();
  const follower = members.findLast(({ id }) => id !== leader);
  const survivor = members.find(({ id }) => id !== follower?.id);
  expectThat(follower !== undefined && survivor !== undefined, 'a follower and another voter exist');
  const pod = podOf(follower);
  const key = `${NAMESPACE}/${pod}` as const;
  const before = store.removals().length;
  await guardEvictions(stage);
  screen.text(
    `Now ${pod} is killed and kept down for ${DEAD_FOR / 1_000}s, longer than the removal delay. To the store it ` +
      'looks like the two dead voters. But its pod is still desired, so the operator must keep its member.',
  );
  screen.gap();
  const watching = await watchRaft(stage);
  screen.command(`kill -9 ${bed.agent.pods.find((running) => running.key === key)?.pid}`);
  const began = Date.now();
  await bed.agent.killAndStayDown(key);
  const dead = await screen.quietStep(`waiting for the operator to report ${pod} as not live`, () =>
    stage.untilStatus(`${pod} to be reported as not live`, ({ liveVoters }) => liveVoters === voters - 1),
  );
  await watching.shows({ LIVE: String(voters - 1) });
  screen.gap();
  await refuseEviction(stage, podOf(survivor));
  await screen.countdown(`${pod} stays down`, began + DEAD_FOR, () => sleep(began + DEAD_FOR - Date.now()));
  screen.gap();
  await describeMember(stage, follower.id);
  const verdict = (await stage.status()).members?.find(({ id }) => id === follower.id)?.verdict;
  expectThat(verdict === 'Keep', `the verdict on ${pod} was Keep`);
  expectNoHarm(store.removals().length === before, `no removal was requested while ${pod} was down`);
  const deadFor = Date.now() - began;
  bed.agent.release(key);
  screen.gap();
  screen.text(`The member was kept. Now ${pod} starts again:`);
  screen.gap();
  const back = await screen.quietStep(`waiting until ${pod} is live again`, () =>
    stage.untilStatus(`${pod} to be live again`, (status) => isReady(status) && status.liveVoters === voters),
  );
  await watching.shows({ LIVE: String(voters) });
  watching.stop();
  await votersEverywhere(stage, voters);
  screen.gap();
  await store.show(screen);
  const removals = store.removals().length - before;
  expectNoHarm(removals === 0, `no removal was requested after ${pod} was killed`);
  const [toleranceMeanwhile = 0, toleranceAfter = 0] = [dead.faultTolerance, back.faultTolerance];
  return { pod, deadFor, removals, voters, toleranceMeanwhile, toleranceAfter };
}
