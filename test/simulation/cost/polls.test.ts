/** The store requests of a guarded etcd of five. docs/development/rules/requests.md has the rule behind each. */
import { expect, test } from '@jest/globals';

import { Stage } from '../scenarios/stage.ts';

/** Less than the poll interval, by the most that a recheck is early. */
const untilRecheck = 8000;
const recheck = { list: 5, status: 1 };

async function formed(): Promise<Stage> {
  const spec = { disruptionGuard: { evictions: true, rollouts: true }, admin: { passwordSecretRef: undefined } };
  const stage = new Stage({ options: { spec, etcd: { password: undefined } } }, { seed: 1, store: 'Etcd' });
  stage.world.network.route(() => ({ requestDelay: 0.5, responseDelay: 0.5, outcome: 'arrives' }));
  stage.world.kubernetes.rolloutPolicy.install();
  await stage.world.formed();
  await stage.pass(20_000);
  stage.world.apply();
  return stage;
}

async function guarded(): Promise<Stage> {
  const stage = await formed();
  stage.startOperator();
  await stage.pass(30_000);
  return stage;
}

/** Returns a function that lets time pass, and counts the requests in it by the end of their path. */
function counter(stage: Stage) {
  let counts: Record<string, number> = {};
  stage.world.network.tap({
    sending: ({ origin, path }) => {
      const name = /\w+(?=\?|$)/.exec(path)?.[0] ?? '';
      if (origin.startsWith('http:')) counts[name] = (counts[name] ?? 0) + 1;
    },
  });
  return async (duration: number) => {
    counts = {};
    await stage.pass(duration);
    return counts;
  };
}

test('a start needs one poll, and the next is a recheck', async () => {
  const stage = await formed();
  const during = counter(stage);
  stage.startOperator();
  expect(await during(untilRecheck)).toEqual({ status: 6, list: 11, hashkv: 6 });
  await stage.condition('DisruptionGuarded', { reason: 'EvictionsAllowed' }, 0);
  expect(await during(4000)).toEqual(recheck);
});

test('a takeover needs one poll', async () => {
  const stage = await guarded();
  stage.operator.crash();
  const during = counter(stage);
  stage.startOperator();
  expect(await during(untilRecheck)).toEqual({ status: 5, list: 5, hashkv: 1 });
  expect(await during(4000)).toEqual(recheck);
});

test('a lost pod needs one poll, and its return is noticed before the next', async () => {
  const stage = await guarded();
  const during = counter(stage);
  stage.pods.stayDown('arc-4');
  stage.pods.deleteByForce('arc-4');
  expect(await during(untilRecheck)).toEqual({ status: 5, list: 5 });
  await stage.condition('DisruptionGuarded', { reason: 'EvictionsAllowed', message: /counts 4 of 5/ }, 0);
  stage.pods.release('arc-4');
  await stage.condition('DisruptionGuarded', { reason: 'EvictionsAllowed', message: /counts 5 of 5/ }, 8000);
});
