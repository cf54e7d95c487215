import { describe, expect, test } from '@jest/globals';

import { bypassKey, evictCommand, liftCommand } from '../../../../src/api/disruption-guard.ts';
import { outdatedPods } from '../../kubernetes/sets/pod-of-set.ts';
import { Stage } from '../../scenarios/stage.ts';
import { cluster, namespace } from '../../world/world.ts';
import { followRemedies } from './follow-remedies.ts';
import { endRecreationLoops } from './recreation-loop.ts';

const bypass = 'To hand this rollout to Kubernetes, run `kubectl raft guard bypass arc -n arc`.';
const lift = `To lift the guard and risk quorum: ${liftCommand(cluster.name, namespace)}`;

/** A rollout that stays held, because its operator has written this message and stopped. A bypass starts another. */
async function held(message: string, replicas = 1) {
  const spec = { disruptionGuard: { evictions: true, rollouts: true, spareVoters: 1 } };
  const sets = [{ name: 'arc', replicas, parallel: true }];
  const stage = new Stage({ options: { sets, spec, store: 'Etcd' } }, { seed: 1, isStrict: false });
  const { world, oracles } = stage;
  const { rolloutPolicy, objects, users } = world.kubernetes;
  rolloutPolicy.install();
  await stage.healthy();
  users.restart(world.set('arc'));
  await stage.shows('the rollout', ({ disruptionGuard }) => disruptionGuard?.rollouts !== undefined);
  stage.operator.crash();
  const stop = objects.watch('statefulsets', ({ after }) => {
    if (after?.object.metadata.annotations?.[bypassKey] === undefined) return;
    stop();
    stage.startOperator();
  });
  objects.change('raftclusters', cluster, 'test', ({ status, ...object }) => {
    const conditions = status?.conditions?.map((each) =>
      each.type === 'DisruptionGuarded' ? { ...each, message } : each,
    );
    return { ...object, status: { ...status, conditions } };
  });
  const failures = () => oracles.violations.flatMap((each) => (each.rule === 'L4' ? each.message : []));
  return { stage, world, failures, follow: async () => followRemedies(world, oracles).then(failures) };
}

describe('a held rollout', () => {
  test.each([
    bypass,
    'If this lasts, fix that pod or revert the template.',
    `Fix the cause. Check it (kubectl get pvc -n arc). ${bypass}`,
  ])('ends after: %s', async (message) => {
    const { world, follow } = await held(message);
    expect(await follow()).toEqual([]);
    expect(outdatedPods(world.kubernetes.objects)).toEqual([]);
  });

  test.each([
    ['The rollout is waiting.', /without a remedy/],
    [lift, /to lift the guard/],
    ['Apply it by hand: kubectl -n arc delete pod arc-0', /to delete a pod/],
    ['Run `kubectl raft restart sts/arc -n arc --outdated`.', /changes nothing/],
    [`Run kubectl scale statefulset/arc -n arc --replicas=1. ${bypass}`, /changes nothing/],
    [`Run kubectl -n arc patch statefulset arc -p '{"spec":{"serviceName":"other"}}'. ${bypass}`, /already followed/],
    [`Evict it (${evictCommand('arc-0', namespace)}). ${bypass}`, /already followed/],
  ])('is a violation with: %s', async (message, failure) => {
    const { follow } = await held(message);
    expect(await follow()).toEqual([expect.stringMatching(failure)]);
  });

  test('needs no remedy if Kubernetes would wait too', async () => {
    const { stage, world, follow } = await held('The rollout is waiting.', 3);
    stage.pods.hold('arc-2');
    stage.pods.delete('arc-2');
    expect(await follow()).toEqual([]);
    expect(outdatedPods(world.kubernetes.objects)).toEqual(['arc-0', 'arc-1']);
  });

  test.each([
    [bypass, [expect.stringMatching(/lost without a warning/)]],
    [bypass.replace(', run', ', which may lose data, run'), []],
  ])('of the last copy, whose PVC is Terminating: %s', async (message, failures) => {
    const { world, follow } = await held(message);
    world.kubernetes.volumes.deleteClaim(namespace, 'arc-0');
    expect(await follow()).toEqual(failures);
  });
});

test.each([
  [`Run kubectl -n arc patch statefulset arc -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":0}}}}'.`, 0],
  [bypass, 1],
])('the user ends a recreation loop, with the message: %s', async (message, violations) => {
  const { stage, world, failures } = await held(message, 3);
  endRecreationLoops(world, stage.oracles);
  stage.users.setBareRollingUpdate(world.set('arc'));
  stage.pods.delete('arc-0');
  await world.pass(90_000);
  expect(failures()).toHaveLength(violations);
  expect(world.counts.of('remedy followed: a partition ends a recreation loop')).toBe(1);
  expect(outdatedPods(world.kubernetes.objects)).not.toContain('arc-0');
});
