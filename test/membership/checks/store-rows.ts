import { cluster, scaledDown } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { removed, settled } from './row.ts';
import type { Cases } from './row.ts';

/** Drops the leader's second response, which is the last of the poll. */
function leaderReadOnce(world: Cluster): Cluster {
  world.poll = () =>
    world
      .readings()
      .toSorted((a, b) => a.queriedAt - b.queriedAt)
      .slice(0, -1);
  return world;
}

export const storeRows: Cases<'leaderAccepts' | 'viewsAgree' | 'quorumKept' | 'notLeader' | 'minVoters'> = {
  leaderAccepts: [
    [
      'a former leader has stepped down',
      removed,
      () => {
        const world = settled().responds('arc-1', { role: 'Leader', leaderId: 'arc-1', term: 6n });
        world.reconcile();
        return world.responds('arc-1', {});
      },
    ],
    ['there is no leader', 'Blocked NoLeader', () => settled().leader(undefined)],
    ['quorum is lost', 'Blocked QuorumLost', () => settled().leader(undefined).hangs('arc-2')],
    [
      'the store is starting',
      'Blocked ScalingUp',
      () => {
        const world = settled().leader(undefined).hangs('arc-1', 'arc-2');
        world.status = { ...world.status, coldStart: true };
        return world.pod('arc-1', { stopped: 'all', ready: false }).pod('arc-2', { stopped: 'all', ready: false });
      },
    ],
    ['the leader does not respond', 'Blocked AdminUnreachable', () => settled().hangs('arc-0')],
    [
      'the token is wrong',
      'Blocked AdminUnauthorized',
      () => {
        const world = settled();
        for (const pod of ['arc-0', 'arc-1', 'arc-2'])
          world.responds(pod, { kind: 'failed', failure: 'unauthorized', message: '401' });
        return world;
      },
    ],
    ['the token may not remove', 'Blocked AdminForbidden', () => settled().facts({ mayRemove: 'forbidden' })],
    ['the store cannot remove', 'Blocked StoreUnsupported', () => settled().facts({ mayRemove: 'unsupported' })],
    [
      'the leader’s response is invalid',
      'Blocked StoreAnswerInvalid',
      () => settled().responds('arc-0', { kind: 'failed', failure: 'invalid', message: 'not JSON' }),
    ],
    [
      'too many pods report that they are not clustered',
      'Blocked NotClustered',
      () => settled().responds('arc-2', { kind: 'notClustered', message: 'no licence' }),
    ],
    [
      'the leader is outside the spec',
      'Blocked LeaderUnmanaged',
      () => settled().member('outsider').leader('outsider'),
    ],
    ['a quorum needs voters outside the spec', 'Blocked Unmanaged', () => settled().member('vm-a').member('vm-b')],
    ['the leader is terminating', 'Blocked ViewsDisagree', () => settled(4).terminating('arc-0')],
    [
      'the leader reports another leader',
      'Blocked ViewsDisagree',
      () => settled(4).responds('arc-0', { leaderId: 'arc-1' }),
    ],
    [
      'the leader is not in its own configuration',
      'Blocked ViewsDisagree',
      () =>
        settled(4).responds('arc-0', {
          configuration: [{ id: 'arc-1', name: 'arc-1', suffrage: 'Voter', address: '' }],
        }),
    ],
    [
      'the leader’s pod was replaced after it was queried',
      'Blocked ViewsDisagree',
      () => {
        const world = settled(4);
        const readings = world.readings();
        world.poll = () => readings;
        return world.pod('arc-0', { uid: 'another' });
      },
    ],
    ['too few voters follow', 'Blocked ViewsDisagree', () => settled().responds('arc-2', { term: 1n })],
    ['too few voters respond', 'Blocked AdminUnreachable', () => settled().hangs('arc-2')],
    [
      'a former leader still claims leadership',
      'Blocked ViewsDisagree',
      () => settled(4).responds('arc-1', { role: 'Leader', leaderId: 'arc-1', term: 6n }),
    ],
    [
      'two nodes lead in one term',
      'Blocked SplitBrain',
      () => settled(4).responds('arc-1', { role: 'Leader', leaderId: 'arc-1' }),
    ],
    [
      'an old claim lasts longer than a second',
      'Blocked SplitBrain',
      () => {
        const world = settled(4).responds('arc-1', { role: 'Leader', leaderId: 'arc-1', term: 6n });
        world.reconcile();
        return world.after(1_000);
      },
    ],
    [
      'the leader’s pod reports an unexpected ID',
      'Blocked IdentityMismatch',
      () => {
        const world = cluster().set('arc', { replicas: 4 }).voters(5).set('reader', { replicas: 1 }).settled();
        world.responds('arc-0', { role: 'Follower', leaderId: 'other' });
        return world.responds('reader-0', { memberId: 'other', role: 'Leader', leaderId: 'other' });
      },
    ],
    [
      'the leader’s term is below the recorded one, and a desired pod is not a live member',
      'Blocked ViewsDisagree',
      () => {
        const world = settled(4).hangs('arc-3');
        world.status = { ...world.status, term: '99' };
        return world;
      },
    ],
    [
      'the same, and another StatefulSet has a surplus pod',
      'Blocked ViewsDisagree',
      () => {
        const world = settled().set('reader', { replicas: 0 }).pod('reader-0', {});
        world.status = { ...world.status, term: '99' };
        return world;
      },
    ],
    [
      'the same, and every pod is a live member',
      removed,
      () => {
        const world = settled();
        world.status = { ...world.status, term: '99' };
        return world;
      },
    ],
    ['two clusters respond', 'Blocked SplitBrain', () => settled(4).responds('arc-3', { clusterName: 'another' })],
  ],
  viewsAgree: [
    [
      'the commit index passed an earlier last log index',
      { comparison: removed, quorumRead: 'Blocked ViewsDisagree' },
      () => {
        const world = settled().responds('arc-0', { lastLogIndex: 105n });
        world.poll = () => [
          ...world.readings(),
          world.reading('arc-0', 6, 7, { lastLogIndex: 110n, commitIndex: 105n }),
        ];
        return world;
      },
    ],
    ['the leader was read once, and a quorum holds its configuration', removed, () => leaderReadOnce(settled())],
    [
      'the leader was read once, and a quorum may not hold an entry of its term',
      { comparison: 'Blocked ViewsDisagree', quorumRead: removed },
      () => leaderReadOnce(settled().responds('arc-1', { lastLogTerm: 6n })),
    ],
    ['its configuration is not committed', 'Blocked ViewsDisagree', () => settled().commitsNothing()],
    [
      'a voter follows another leader',
      'Blocked ViewsDisagree',
      () => settled(4).responds('arc-3', { leaderId: 'arc-1', term: 6n }),
    ],
    [
      'a voter without a leader has entries of a later term [the leader is of another cluster]',
      'Blocked ViewsDisagree',
      () => settled(4).responds('arc-3', { role: 'Candidate', leaderId: null, term: 99n, lastLogTerm: 99n }),
    ],
    [
      'a voter without a leader has reached a later term, without entries',
      // If a store does not report its last log term, the node may have entries of the later term.
      { comparison: removed, quorumRead: 'Blocked ViewsDisagree' },
      () => settled(4).responds('arc-3', { role: 'Candidate', leaderId: null, term: 99n }),
    ],
  ],
  quorumKept: [
    ['exactly a quorum stays', removed, () => settled()],
    ['one of the remaining voters is terminating', 'Blocked QuorumGuard', () => settled().terminating('arc-2')],
  ],
  notLeader: [
    [
      'the id names the pod of a follower',
      removed,
      () =>
        cluster()
          .set('arc', { memberId: 'n-{ordinal}' })
          .voters(3)
          .member('arc-1')
          .spec({ decommission: ['arc-1'] })
          .settled(),
      'arc-1',
    ],
    [
      'the id names the pod of the leader',
      'Blocked TargetIsLeader',
      () =>
        cluster()
          .set('arc', { memberId: 'n-{ordinal}' })
          .voters(3)
          .member('arc-0')
          .spec({ decommission: ['arc-0'] })
          .settled(),
      'arc-0',
    ],
  ],
  minVoters: [
    ['exactly minVoters would remain', removed, () => settled().spec({ removal: { minVoters: 4 } })],
    [
      'it is a non-voter',
      removed,
      () =>
        scaledDown()
          .spec({ removal: { minVoters: 5 } })
          .member('arc-5', 'Nonvoter')
          .settled(),
      'arc-5',
    ],
    ['fewer than minVoters would remain', 'Blocked MinVoters', () => settled().spec({ removal: { minVoters: 5 } })],
  ],
};
