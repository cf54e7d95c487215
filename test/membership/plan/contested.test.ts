import { expect, test } from '@jest/globals';

import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

const helm = { manager: 'helm', at: '2027-01-31T11:00:00Z', isOfSize: true };

/** Helm set `replicas`, then the operator scaled to seven. The managed fields show only Helm's write. */
function grownFrom(replicas: number, manager = helm.manager): Cluster {
  const release = { ...helm, manager };
  const world = cluster().set('arc', { replicas, statusReplicas: replicas, release }).voters(7).spec({ replicas: 7 });
  world.reconcile();
  for (let size = replicas; size < 7; size++) {
    const scaling = { ...world.status.scaling, from: size, replicas: size + 1, finishedAt: undefined };
    world.status = { ...world.status, scaling: scaling as NonNullable<typeof world.status.scaling> };
    world.scale('arc', size + 1).event('arc', { statusReplicas: size + 1, release: { ...release, isOfSize: false } });
  }
  return world;
}

const warning = (world: Cluster) => {
  const { status } = world.reconcile();
  const found = status.conditions?.find(({ type }) => type === 'SizeContested');
  return found && `${found.status} ${found.reason}: ${found.message}`;
};

test('a release that would restore a size without quorum causes a warning, and the cluster stays Ready', () => {
  const world = grownFrom(3);
  expect(warning(world)).toBe(
    'True SizeOwnedElsewhere: helm previously scaled StatefulSet arc to 3 replicas and may do so again in one step. That would leave 3 of 7 voters, and quorum needs 4. Install the scale-down guard and set spec.scaleDownGuard to Enforce, or configure that tool with the value of spec.replicas and run: kubectl raft reconcile arc -n db',
  );
  const ready = world.status.conditions?.filter(({ type }) => ['Ready', 'Scaled'].includes(type));
  expect(ready?.map(({ status, reason }) => `${status} ${reason}`)).toEqual(['True Healthy', 'True SizeReached']);
  expect(warning(grownFrom(3, 'kube-controller-manager'))).toMatch(/: An autoscaler previously scaled /);
});

test('there is no warning if that size keeps quorum, or the guard refuses it', () => {
  expect(warning(grownFrom(4))).toBeUndefined();
  const guarded = grownFrom(3);
  expect(warning(guarded.spec({ scaleDownGuard: 'Enforce' }))).toBeUndefined();
  expect(warning(guarded.spec({ scaleDownGuard: 'Warn' }))).toMatch(/^True/);
});

test('the warning ends once the tool sets the same size, or writes the StatefulSet without changing it', () => {
  const later = '2027-01-31T11:30:00Z';
  const same = grownFrom(3);
  expect(warning(same)).toMatch(/^True/);
  expect(warning(same.event('arc', { release: { ...helm, at: later } }))).toBeUndefined();
  expect(same.status.scaling?.released).toEqual({ manager: 'helm', replicas: 7, at: later });
  const without = grownFrom(3);
  const other = { manager: 'reloader', at: later, isOfSize: false };
  expect(warning(without.event('arc', { release: other }))).toMatch(/^True/);
  expect(warning(without.event('arc', { release: { ...other, manager: 'helm' } }))).toBeUndefined();
  expect(without.status.scaling?.released).toBeUndefined();
});

test('the warning ends on a requested reconcile, unless the tool still owns the size', () => {
  const world = grownFrom(3);
  expect(warning(world.requestsReconcile('now'))).toBeUndefined();
  expect(warning(world)).toBeUndefined();
  expect(warning(grownFrom(3).event('arc', { release: undefined }))).toMatch(/^True/);
});

test('a voter in another StatefulSet counts', () => {
  const world = grownFrom(3);
  expect(warning(world.member('x').member('y').member('z'))).toBeUndefined();
});

test('the record of the tool is kept across steps', () => {
  const world = cluster().set('arc', { statusReplicas: 3, release: helm }).voters(3).spec({ replicas: 4 });
  expect(world.reconcile().step?.record.released).toEqual({ manager: 'helm', replicas: 3, at: helm.at });
});

test('if the release breaks quorum, the advice is that for any lost quorum', () => {
  const world = grownFrom(3).scale('arc', 3).event('arc', { statusReplicas: 3 });
  for (const ordinal of [3, 4, 5, 6]) world.pod(`arc-${ordinal}`, 'absent');
  for (const ordinal of [0, 1, 2]) world.responds(`arc-${ordinal}`, { role: 'Follower', leaderId: null });
  const scaled = world
    .after(1000)
    .reconcile()
    .status.conditions?.find(({ type }) => type === 'Scaled');
  expect(scaled).toMatchObject({
    reason: 'ScalingOverruled',
    message: expect.stringMatching(
      /does not revert this\. Quorum is lost: 3 of 7 voters respond .*`kubectl scale statefulset\/arc .*--replicas=/,
    ),
  });
});
