import { expect, test } from '@jest/globals';

import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { verifiedBy } from '../proof.ts';
import type { Proof } from '../proof.ts';

/** Three voters. The last one's pod is crash-looping. */
function crashLooping(proof: Proof = 'quorumRead'): Cluster {
  const world = verifiedBy(proof, () =>
    cluster()
      .set('etcd', { startup: { kind: 'addsItself', source: 'declared' } })
      .voters(3),
  );
  return world.hangs('etcd-2').pod('etcd-2', { crashLooping: true });
}

function rowOf(world: Cluster) {
  const { status } = world.reconcile();
  return status.members?.find(({ ordinal }) => ordinal === 2);
}

test('a member whose desired pod crash-loops may have lost its disk, and the status says how to check and recover', () => {
  const world = crashLooping();
  expect(rowOf(world)).toMatchObject({
    verdict: 'Keep',
    reason: 'MayHaveLostDisk',
    live: false,
    message: expect.stringContaining(
      'Pod etcd-2 is crash-looping and may have lost its volume. If its log shows lost or damaged data, replace its ' +
        'member with `kubectl raft replace arc -n db --pod=etcd-2`. Check `kubectl logs -n db etcd-2` ' +
        `(docs/runbooks/lost-disk.md). If the volume is lost, do not wait: run \`etcdctl member remove ${world.id('etcd-2')} && ` +
        'kubectl delete pod etcd-2 -n db`. Never delete a volume that may hold the only good copy.',
    ),
  });
});

test('the member stays until the pod template no longer starts a second cluster', () => {
  const row = rowOf(crashLooping().set('etcd', { startup: { kind: 'bootstraps' } }));
  expect(row?.reason).toBe('MayHaveLostDisk');
  expect(row?.message).toMatch(/Do not remove its member yet\. .* First set `--initial-cluster-state=existing`/);
  expect(row?.message).not.toMatch(/member remove|kubectl delete/);
});

test('an unknown start-up is mentioned before the removal', () => {
  expect(rowOf(crashLooping().set('etcd', { startup: undefined }))?.message).toMatch(
    /does not show how the pod starts.*member remove/,
  );
});

test('the start time stays the same across reconciles', () => {
  const world = crashLooping();
  const since = rowOf(world)?.since;
  expect(rowOf(world.after(60_000))?.since).toBe(since);
});

test('a learner whose pod crash-looped until it was added is not advised to be removed', () => {
  const world = verifiedBy('quorumRead', () => cluster().set('etcd').voters(2).member('etcd-2', 'Nonvoter'));
  const row = rowOf(world.hangs('etcd-2').pod('etcd-2', { crashLooping: true }));
  expect(row).toMatchObject({
    reason: 'InRange',
    message: expect.stringMatching(/restarted repeatedly\. Check its log: `kubectl logs -n db etcd-2`\.$/),
  });
});

const others: readonly (readonly [when: string, world: () => Cluster])[] = [
  ['its pod runs', () => crashLooping().pod('etcd-2', { crashLooping: false })],
  ['it has no pod', () => crashLooping().pod('etcd-2', 'absent')],
  [
    'it is live',
    () => verifiedBy('quorumRead', () => cluster().set('etcd').voters(3)).pod('etcd-2', { crashLooping: true }),
  ],
  ['the others have no quorum without it', () => crashLooping().hangs('etcd-1')],
  ['the store readmits it with an empty disk', () => crashLooping('comparison')],
  [
    'it never ran, so it has no disk to lose',
    () => {
      const world = crashLooping();
      world.configuration = world.configuration.map((member) =>
        member.id === 'etcd-2' ? { ...member, neverRan: true } : member,
      );
      return world;
    },
  ],
];

test.each(others)('no lost disk is reported when %s', (_, world) => {
  expect(rowOf(world())).toMatchObject({ reason: 'InRange' });
});
