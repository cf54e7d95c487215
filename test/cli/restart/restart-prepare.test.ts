import { expect, test } from '@jest/globals';

import { render } from '../../../src/api/advice/message.ts';
import type { Pod } from '../../../src/cli/kube/snapshot.ts';
import { describeDone, prepareRestart } from '../../../src/cli/restart/prepare.ts';
import { lostMember } from '../../../src/cli/restart/rejoin.ts';
import type { Poll } from '../../../src/cli/operation/store.ts';
import { assess } from '../../../src/membership/assess/assess.ts';
import { cluster } from '../../membership/cluster.ts';
import type { Cluster } from '../../membership/cluster.ts';

function prepare(world: Cluster, ...scope: readonly string[]) {
  const pods = scope.map((name) => ({ name, uid: `${name}-uid` }) as Pod);
  const requested = { scope, pods, selected: new Set(pods.map(({ uid }) => uid)), progress: new Map([['arc', []]]) };
  const poll = { cluster: assess(world.context()), unreached: new Map() } as unknown as Poll;
  return prepareRestart(requested, poll, false, world.now());
}

/** Three readers that vote, and the pod `set-0`, which is not a member. */
function withOutsider(set: string): Cluster {
  const facts = { revision: 'old', seeds: ['writer-0.writers:9100'] };
  return cluster()
    .set('reader', { ...facts, replicas: 3 })
    .set(set, { ...facts, replicas: 1 })
    .voters(3, 'reader')
    .leader('reader-0')
    .hangs(`${set}-0`);
}

test('a pod that never was a member is named in the plan and at the end, and is not reported as lost', () => {
  const world = withOutsider('compactor');
  const { selection, warnings } = prepare(world, 'compactor-0');
  expect(warnings).toEqual([expect.stringMatching(/not a member.*compactor-0/)]);
  world.pod('compactor-0', { uid: 'replaced' });
  expect(lostMember(assess(world.context()), selection)).toBeUndefined();
  expect(describeDone(selection)).toContain('not verified to be a member: compactor-0');
});

test('a pod without a seed is awaited, with the advice to add one', () => {
  const world = withOutsider('writer');
  const { selection } = prepare(world, 'writer-0');
  world.pod('writer-0', { uid: 'replaced' });
  const lost = lostMember(assess(world.context()), selection);
  expect(render(lost?.message ?? '')).toMatch(/^Pod writer-0 is its own only seed.*Set ARC_CLUSTER_SEEDS/);
  expect(lost?.needsRepair).toBe(true);
});

test('a rolling update without quorum narrows a restart to the stopped pods, and records no progress', () => {
  const world = cluster().set('arc', { revision: 'old' }).voters(3).set('arc', { revision: 'new' });
  const stopped = ['arc-0', 'arc-1'];
  for (const pod of stopped) world.hangs(pod).pod(pod, { ready: false, stopped: 'all' });
  const { selection, plan, warnings } = prepare(world, ...stopped, 'arc-2');
  expect([selection.scope, selection.progress.size, plan.order.length]).toEqual([stopped, 0, 2]);
  expect(plan.next.kind).toBe('waiting');
  expect(warnings).toEqual([expect.stringContaining('only its stopped pods are replaced: arc-0, arc-1')]);
});
