import { expect, test } from '@jest/globals';

import { projectPod } from '../../../src/controller/cache/projections.ts';
import { withFailing } from '../../../src/controller/observe/failing-container.ts';
import { readRecordings, withTimes } from '../../cluster/recorder/recordings.ts';
import { pod } from '../fakes/objects.ts';
import { World } from '../fakes/world.ts';

// These are the runs that are too long to record. See test/cli/diagnosis/recorded-pods.test.ts for the others.

const now = Date.UTC(2027, 0, 31);
const ago = (seconds: number) => new Date(now - seconds * 1000).toISOString();
const exit = (ranFor: number, before: number, reason = 'Error') => ({
  terminated: { exitCode: 1, reason, startedAt: ago(before + ranFor), finishedAt: ago(before) },
});
const runs = (seconds: number, lastRun: number) => ({
  state: { running: { startedAt: ago(seconds) } },
  lastState: exit(lastRun, seconds),
});

function failingIn(containers: readonly object[], containerStatuses: readonly object[]) {
  return withFailing(projectPod({ ...pod('db-0'), spec: { containers }, status: { containerStatuses } }), 2379, now);
}

test.each([
  ['runs again after a liveness probe killed it after minutes', runs(400, 240), 'looping'],
  ['has run for ten minutes since', runs(600, 590), undefined],
  ['has outlasted a short run', runs(33, 1), undefined],
  ['runs again after a long run', runs(1, 601), undefined],
  ['has just exited after a long run', { state: exit(601, 1), lastState: exit(1, 602) }, 'exited'],
  ['was not restarted after its node rebooted', { state: exit(9000, 30, 'Unknown') }, 'blocked'],
  ['waits for an image', { state: { waiting: { reason: 'ErrImagePull' } }, lastState: exit(1, 9) }, 'blocked'],
])('a container with old restarts that %s', (_, status, state) => {
  const { failing, crashLooping } = failingIn([{ name: 'etcd' }], [{ name: 'etcd', restartCount: 2, ...status }]);
  expect([failing?.state, crashLooping]).toEqual([state, state === 'looping' || undefined]);
});

test.each([
  ['declares the admin port', [{ name: 'backup' }, { name: 'db', ports: [{ containerPort: 2379 }] }], 'store'],
  ['is the first, and none declares it', [{ name: 'db' }, { name: 'backup' }], 'store'],
  ['follows a mesh proxy, and none declares it', [{ name: 'linkerd-proxy' }, { name: 'db' }], 'store'],
  ['is neither', [{ name: 'backup' }, { name: 'db' }], 'sidecar'],
])('a crash-looping container that %s', (_, containers, role) => {
  const statuses = containers.map(({ name }) => ({ name, ...runs(1, 1), restartCount: name === 'db' ? 5 : 0 }));
  const { failing, crashLooping } = failingIn(containers, statuses);
  expect([failing?.role, crashLooping]).toEqual([role, role === 'store' || undefined]);
});

test('the operator stops calling a pod crash-looping as time passes, without a new status', async () => {
  const world = World.healthy();
  const recorded = readRecordings().findLast((each) => each.case === 'old-restarts-sealed');
  const { wall } = world.clock.now();
  const status = withTimes(recorded?.status ?? {}, (seconds) => wall + (seconds - (recorded?.at ?? 0)) * 1000);
  world.apply({ ...pod('arc-4'), status: { ...status, podIP: '10.0.0.5' } });
  world.store.reading = (id) => (id === 'arc-4' ? { kind: 'failed', failure: 'timeout', message: '-' } : undefined);
  const causeAfter = async (pause: number) => {
    await world.clock.advance(pause);
    await world.reconcile();
    return world.status().findings?.[0]?.cause;
  };
  expect([await causeAfter(0), await causeAfter(60_000)]).toEqual(['PodNotRunning', 'PodSilent']);
});
