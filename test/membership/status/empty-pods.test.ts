import { expect, test } from '@jest/globals';

import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

const empty = { kind: 'notClustered', message: 'not initialized', isEmpty: true } as const;
const leaderless = { kind: 'failed', failure: 'leaderless', message: 'no active node' } as const;

/** Three voters on old PVCs, of which these have restarted without data. The others have no leader. */
function emptied(pods: readonly string[], isKnown = true): Cluster {
  const world = cluster()
    .set('arc', { claims: ['data'] })
    .voters(3);
  if (isKnown) world.reconcile();
  for (const pod of ['arc-0', 'arc-1', 'arc-2']) {
    world.responds(pod, pods.includes(pod) ? empty : leaderless);
    world.pvcs.set(`data-${pod}`, { createdAt: 0 });
  }
  return world;
}

function healthOf(world: Cluster): string {
  world.reconcile();
  const { conditions } = world.after(600_000).reconcile().status;
  const { status, reason, message } = conditions?.find(({ type }) => type === 'QuorumHealthy') ?? {};
  return `${status} ${reason}: ${message}`;
}

test('voters that report that they are empty have lost their data, however old their PVCs', () =>
  expect(healthOf(emptied(['arc-1', 'arc-2']))).toMatch(
    /^False QuorumLost: .* Without data: arc-1, arc-2\. Only a minority .* were emptied or replaced\. .* recover from arc-0 /,
  ));

test('without known voters, the recovery depends on whether the empty pods were voters', () =>
  expect(healthOf(emptied(['arc-1', 'arc-2'], false))).toMatch(
    /^False QuorumLost: .* 1 of 3 pods .* Only arc-0 may still .* If the empty pods were voters, .* recover from arc-0 /,
  ));

test.each([true, false])('one empty pod needs no recovery (voters known: %s)', (isKnown) =>
  expect(healthOf(emptied(['arc-2'], isKnown))).not.toMatch(/QuorumLost|recover from/),
);

test('a store that was never initialized has lost nothing', () =>
  expect(healthOf(emptied(['arc-0', 'arc-1', 'arc-2'], false))).toMatch(/^Unknown NotClustered: /));

test('a pod that is only not clustered may have its data', () => {
  const world = emptied([]);
  for (const pod of ['arc-1', 'arc-2']) world.responds(pod, { kind: 'notClustered', message: 'clustering is off' });
  expect(healthOf(world)).toMatch(/^Unknown NotClustered: (?!.*recover from)/);
});
