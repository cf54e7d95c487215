import { cluster, scaledDown } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { removed, settled } from './row.ts';
import type { Cases } from './row.ts';

/** A store that reports no heartbeats. */
function withoutHeartbeats(world: Cluster): Cluster {
  world.environment = {
    traits: { ...world.environment.traits, heartbeatInterval: null },
    holder: 'operator-1',
  };
  return world.keepsNoRecords().settled();
}

/** The status of an earlier operator process says that `arc-4` outlived its pod. */
function outlived(world: Cluster): Cluster {
  world.reconcile();
  const members = world.status.members?.map((row) =>
    row.id === world.id('arc-4') ? { ...row, outlivedPod: true } : row,
  );
  world.status = { ...world.status, members };
  return world;
}

export const delayRows: Cases<'notOutlived' | 'notHeard' | 'delayElapsed' | 'noHeartbeat'> = {
  notOutlived: [
    ['it outlived its pod, and has been silent since', 'Blocked StillAlive', () => outlived(scaledDown()).settled()],
    [
      'it outlived its pod, and is decommissioned',
      removed,
      () =>
        outlived(scaledDown())
          .spec({ decommission: ['arc-4'] })
          .settled(),
    ],
    [
      'it outlived its pod, and its decommission entry was applied before',
      'Blocked DecommissionSpent',
      () => {
        const world = outlived(scaledDown()).spec({ decommission: ['arc-4'] });
        world.status = { ...world.status, decommissioned: ['arc-4'] };
        return world.settled();
      },
    ],
  ],
  notHeard: [
    ['the store last heard from it before its pod was deleted', removed, () => settled()],
    [
      'a node of another StatefulSet reports its ID',
      'Blocked StillAlive',
      () => settled().set('reader', { replicas: 1 }).responds('reader-0', { memberId: 'arc-4' }),
    ],
    [
      'the store has received a heartbeat since',
      'Blocked StillAlive',
      () => settled().lastHeartbeat('arc-4', 'just now'),
    ],
    [
      'the store got a record of it since',
      'Blocked StillAlive',
      () => {
        const world = scaledDown().lastHeartbeat('arc-4', undefined).settled();
        return world.lastHeartbeat('arc-4', 'just now');
      },
    ],
    [
      'another node joined under its ID',
      { comparison: 'Blocked StillAlive', quorumRead: removed },
      () => settled().lastHeartbeat('arc-4', null),
    ],
  ],
  delayElapsed: [
    ['the delay has just elapsed', removed, () => settled()],
    ['the delay has almost elapsed', 'Waiting Settling', () => settled().after(-301)],
    ['its absence timer has just started', 'Waiting Settling', () => scaledDown()],
    ['the pod returned in between', 'Waiting Settling', () => settled().pod('arc-4').pod('arc-4', 'absent')],
    ['the leader changed while the operator was not polling', 'Waiting Settling', () => settled().leader('arc-1')],
  ],
  noHeartbeat: [
    [
      'the store never received a heartbeat from it',
      removed,
      () => scaledDown().lastHeartbeat('arc-4', null).settled(),
    ],
    ['the store lost its record', removed, () => settled().lastHeartbeat('arc-4', undefined)],
    ['the store reports no heartbeats, and the pod is 404', removed, () => withoutHeartbeats(scaledDown())],
    [
      'the store reports no heartbeats, and only a response of its pod named it',
      'Blocked IdentityAmbiguous',
      () => {
        const world = scaledDown();
        world.configuration = world.configuration.map((member) => ({ ...member, isAnonymous: true }));
        return withoutHeartbeats(world);
      },
    ],
    [
      'the read of its heartbeats failed',
      'Blocked AdminUnreachable',
      () => withoutHeartbeats(scaledDown()).responds('arc-0', { recordsError: 'GET /metrics failed: HTTP 503' }),
    ],
    [
      'a new term has no earlier timestamp to compare',
      { comparison: 'Waiting Settling', quorumRead: removed },
      () =>
        scaledDown()
          .spec({ removal: { delay: '10s' } })
          .scale('arc', 5)
          .polledFor(10_000)
          .scale('arc', 3)
          .polledFor(9000)
          .after(1000)
          .leader('arc-0'),
    ],
    [
      'the store reports no heartbeats, and no pod is known',
      'Blocked StillAlive',
      () =>
        withoutHeartbeats(
          cluster()
            .set('arc')
            .voters(3)
            .member('Process/17')
            .spec({ decommission: ['Process/17'] }),
        ),
      'Process/17',
    ],
  ],
};
