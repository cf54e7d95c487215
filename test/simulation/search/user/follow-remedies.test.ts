import { describe, expect, test } from '@jest/globals';

import { bypassKey } from '../../../../src/api/disruption-guard.ts';
import type { StoredFinding } from '../../../../src/api/status-findings.ts';
import { outdatedPods } from '../../kubernetes/sets/pod-of-set.ts';
import { Stage } from '../../scenarios/stage.ts';
import { cluster, namespace } from '../../world/world.ts';
import { followRemedies } from './follow-remedies.ts';
import { endRecreationLoops } from './recreation-loop.ts';

type StoredStep = NonNullable<StoredFinding['steps']>[number];

function advised(kind: string, names: Partial<StoredStep> = {}): StoredStep {
  return { kind, risk: 'Changes', lead: 'Run', statefulSet: 'arc', pods: ['arc-0'], overrides: [], ...names };
}

const bypass = advised('BypassGuard');

/** A rollout that stays held, because its operator has written these steps and stopped. A bypass starts another. */
async function held(steps: readonly StoredStep[], replicas = 1) {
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
    const finding = { source: 'DisruptionGuard', cause: 'RolloutWaiting', state: [], steps: [...steps] };
    return { ...object, status: { ...status, findings: [finding] } };
  });
  const failures = () => oracles.violations.flatMap((each) => (each.rule === 'L4' ? each.message : []));
  return { stage, world, failures, follow: async () => followRemedies(world, oracles).then(failures) };
}

describe('a held rollout', () => {
  test.each([[[bypass]], [[advised('FixPodOrTemplate')]], [[advised('ListPvcs'), bypass]]])(
    'ends after the steps of row %#',
    async (steps) => {
      const { world, follow } = await held(steps);
      expect(await follow()).toEqual([]);
      expect(outdatedPods(world.kubernetes.objects)).toEqual([]);
    },
  );

  test.each([
    [[], /without a remedy/],
    [[advised('LiftGuardByHand')], /to lift the guard/],
    [[advised('DeletePods')], /to delete a pod/],
    [[advised('RestartOutdated')], /changes nothing/],
    [[advised('ScaleStatefulSet', { replicas: 1 }), bypass], /changes nothing/],
    [[advised('WakeController', { values: ['now'] }), bypass], /already followed/],
    [[advised('EvictPod'), bypass], /already followed/],
  ])('is a violation with the steps of row %#', async (steps, failure) => {
    const { follow } = await held(steps);
    expect(await follow()).toEqual([expect.stringMatching(failure)]);
  });

  test('needs no remedy if Kubernetes would wait too', async () => {
    const { stage, world, follow } = await held([], 3);
    stage.pods.hold('arc-2');
    stage.pods.delete('arc-2');
    expect(await follow()).toEqual([]);
    expect(outdatedPods(world.kubernetes.objects)).toEqual(['arc-0', 'arc-1']);
  });

  test.each([
    [[bypass], [expect.stringMatching(/lost without a warning/)]],
    [[advised('BypassGuard', { risk: 'MayLoseData' })], []],
  ])('of the last copy, whose PVC is Terminating, with the steps of row %#', async (steps, failures) => {
    const { world, follow } = await held(steps);
    world.kubernetes.volumes.deleteClaim(namespace, 'arc-0');
    expect(await follow()).toEqual(failures);
  });
});

test.each([
  [[advised('SetPartition')], 0],
  [[bypass], 1],
])('the user ends a recreation loop, with the steps of row %#', async (steps, violations) => {
  const { stage, world, failures } = await held(steps, 3);
  endRecreationLoops(world, stage.oracles);
  stage.users.setBareRollingUpdate(world.set('arc'));
  stage.pods.delete('arc-0');
  await world.pass(90_000);
  expect(failures()).toHaveLength(violations);
  expect(world.counts.of('remedy followed: a partition ends a recreation loop')).toBe(1);
  expect(outdatedPods(world.kubernetes.objects)).not.toContain('arc-0');
});
