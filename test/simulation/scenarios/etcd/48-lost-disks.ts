import { cluster } from '../../world/world.ts';
import { scenario } from '../scenario.ts';
import { ids } from '../stage.ts';
import type { Stage } from '../stage.ts';

const removes = { removal: { lostDisks: 'Remove' } } as const;
const options = { store: 'Etcd', replicas: 3, spec: removes } as const;

/** Waits for the pod that replaces `before`, and makes it exit before etcd is up, as an unknown flag would. */
async function failsToStart(stage: Stage, name: string, before: string | undefined): Promise<void> {
  await stage.until(`${name} has started`, () => {
    const { metadata, status } = stage.pods.find(name) ?? {};
    return metadata?.uid !== before && status?.containerStatuses !== undefined;
  });
  stage.pods.stayDown(name);
}

/** Expects the member to be kept while the new `arc-1` fails to start, and to recover afterwards. */
async function expectKeptMeanwhile(stage: Stage, before: string | undefined, why: RegExp): Promise<void> {
  await failsToStart(stage, 'arc-1', before);
  await stage.verdict('arc-1', 'Keep', 'InRange', why);
  await stage.polls(6);
  stage.pods.release('arc-1');
  await stage.settled({ voters: ids(3) });
  stage.expectDeletes([]);
}

export const lostDiskReplaced = scenario(
  '48',
  'a desired pod loses its disk twice, and its member is replaced each time',
  options,
  async (stage) => {
    await stage.healthy();
    stage.pods.startEmpty('arc-1');
    await stage.settled({ voters: ['arc-0', 'arc-1~2', 'arc-2'] });
    stage.pods.startEmpty('arc-1');
    await stage.settled({ voters: ['arc-0', 'arc-1~3', 'arc-2'] });
    stage.expectDeletes(['arc-1', 'arc-1~2']);
  },
);

export const lostDisksReplaced = scenario(
  '48b',
  'the leader of five and one follower lose their disks together',
  { store: 'Etcd', sets: [{ name: 'arc', replicas: 5, parallel: true }], spec: removes },
  async (stage) => {
    await stage.healthy({ leader: 'arc-3' });
    stage.pods.startEmpty('arc-3');
    stage.pods.startEmpty('arc-1');
    await stage.settled({ voters: ['arc-0', 'arc-1~2', 'arc-2', 'arc-3~2', 'arc-4'] });
    const sent = stage.sent.toSorted().join();
    stage.expect(sent === 'arc-1,arc-3', `removals were sent for [${sent}]`);
    stage.expectDeletes(stage.sent);
  },
);

export const keptVolume = scenario(
  '48c',
  'the PVC of a desired pod is deleted, and its retained volume is bound again manually',
  options,
  async (stage) => {
    await stage.healthy();
    const volume = stage.pods.startOnAnother('arc-1');
    await stage.verdict(
      'arc-1',
      'Keep',
      'InRange',
      /PersistentVolume pv-arc-1-0, which holds its data, may still exist/,
    );
    await stage.polls(6);
    stage.pods.startOn('arc-1', volume);
    await stage.settled({ voters: ids(3) });
    stage.expectDeletes([]);
  },
);

export const remadeVolume = scenario(
  '48d',
  'a volume is deleted and recreated on the same storage, and the pod fails to start for another reason',
  options,
  async (stage) => {
    await stage.healthy();
    const before = stage.pods.find('arc-1')?.metadata.uid;
    const volume = stage.pods.startOnAnother('arc-1');
    stage.world.kubernetes.volumes.forget(volume);
    stage.pods.startOn('arc-1', { ...volume, name: 'pv-by-hand', uid: 'by-hand' });
    await expectKeptMeanwhile(stage, before, /uses the storage on which the member was last seen live/);
  },
);

export const restoredDisk = scenario(
  '48e',
  'a lost disk is restored from a snapshot, and the pod fails to start for another reason',
  options,
  async (stage) => {
    await stage.healthy();
    const restored = stage.pods.snapshot('arc-1');
    const before = stage.pods.find('arc-1')?.metadata.uid;
    stage.world.kubernetes.volumes.forget(stage.pods.startOnAnother('arc-1'));
    stage.pods.startOn('arc-1', restored, true);
    await expectKeptMeanwhile(stage, before, /its new volume may contain data/);
  },
);

export const keepsRunning = scenario(
  '48f',
  'a force-deleted pod keeps running while its volume is reported as deleted',
  options,
  async (stage) => {
    await stage.healthy();
    stage.world.kubernetes.volumes.discard('arc', 'arc-1');
    stage.pods.deleteByForce('arc-1', Infinity);
    await stage.verdict('arc-1', 'Blocked', 'StillAlive', /still hears from arc-1/);
    await stage.polls(3);
    stage.expectDeletes([]);
    stage.world.kubernetes.kubelets.killLingering();
    await stage.settled({ voters: ['arc-0', 'arc-1~2', 'arc-2'] });
    stage.expectDeletes(['arc-1']);
  },
);

export const lostWithPod = scenario(
  '48g',
  'a pod without a PVC is recreated, so the loss of its data cannot be verified',
  { store: 'Etcd', sets: [{ name: 'arc', replicas: 3, keepsData: false }], spec: removes },
  async (stage) => {
    await stage.healthy();
    stage.pods.delete('arc-1');
    await stage.shows('one voter down', ({ liveVoters }) => liveVoters === 2);
    await stage.polls(6);
    await stage.verdict('arc-1', 'Keep', 'InRange');
    stage.expectDeletes([]);
  },
);

export const rejoinsEmpty = scenario(
  '48h',
  'pods start with their old IDs on empty disks, and one rejoins after a leader change and is kept',
  { ...options, etcd: { startsAsExisting: true } },
  async (stage) => {
    await stage.healthy();
    stage.pods.startEmpty('arc-1');
    await stage.until(
      'arc-1 starts with an empty disk',
      () => stage.world.store.node('arc-1')?.raft.disk.lastIndex === 0,
    );
    await stage.until('arc-1 panics', () => stage.world.store.node('arc-1') === undefined);
    await stage.store.leadBy('arc-2');
    await stage.settled({ voters: ids(3) });
    await stage.polls(6);
    stage.expectDeletes([]);
    const { podUid } = stage.status.disks?.find(({ member }) => member === 'arc-1') ?? {};
    stage.expect(podUid === stage.pods.find('arc-1')?.metadata.uid, 'the status does not record the new disk of arc-1');

    stage.pods.delete('arc-1');
    await failsToStart(stage, 'arc-1', podUid);
    await stage.shows('one voter down', ({ liveVoters }) => liveVoters === 2);
    await stage.polls(6);
    stage.pods.release('arc-1');
    await stage.settled({ voters: ids(3) });
    stage.expectDeletes([]);
  },
);

export const oldDiskAgain = scenario(
  '48i',
  'a member rejoins with an empty disk, and then cannot start when a user binds its old volume again',
  { ...options, etcd: { startsAsExisting: true } },
  async (stage) => {
    await stage.healthy();
    const volume = stage.pods.startOnAnother('arc-1');
    await stage.until(
      'arc-1 starts with an empty disk',
      () => stage.world.store.node('arc-1')?.raft.disk.lastIndex === 0,
    );
    await stage.until('arc-1 panics', () => stage.world.store.node('arc-1') === undefined);
    await stage.store.leadBy('arc-2');
    await stage.settled({ voters: ids(3) });

    const before = stage.pods.find('arc-1')?.metadata.uid;
    stage.pods.startOn('arc-1', volume);
    await failsToStart(stage, 'arc-1', before);
    await stage.verdict('arc-1', 'Keep', 'InRange', /its new volume may contain data/);
    await stage.polls(6);
    stage.expectDeletes([]);
  },
);

export const lostDiskAdmitted = scenario(
  '48j',
  'disks are lost and start scripts add no members, so the operator adds a learner after any removal of the old member',
  {
    store: 'Etcd',
    replicas: 3,
    etcd: { joins: 'announced' },
    spec: { ...removes, replicas: 3, scaling: { addMembers: true } },
  },
  async (stage) => {
    await stage.healthy();
    stage.pods.startEmpty('arc-1');
    await stage.settled({ voters: ['arc-0', 'arc-1~2', 'arc-2'], longest: 600_000 });
    stage.expectDeletes(['arc-1']);

    stage.users.editCluster(cluster, (spec) => ({ ...spec, removal: { ...spec.removal, lostDisks: 'Keep' } }));
    stage.pods.startEmpty('arc-2');
    await stage.shows('one voter down', ({ liveVoters }) => liveVoters === 2);
    await stage.polls(2);
    stage.world.etcd.leader?.raft.change({ kind: 'removeServer', id: 'arc-2' }, () => {});
    await stage.settled({ voters: ['arc-0', 'arc-1~2', 'arc-2~2'], longest: 600_000 });
    stage.expectDeletes(['arc-1']);
  },
);

export const restoredMeanwhile = scenario(
  '48k',
  'a lost disk is restored from a snapshot during the removal delay, and the pod fails to start for another reason',
  options,
  async (stage) => {
    await stage.healthy();
    const restored = stage.pods.snapshot('arc-1');
    stage.pods.startEmpty('arc-1');
    await stage.verdict('arc-1', 'Waiting', 'Settling', /Volume was lost/);
    const before = stage.pods.find('arc-1')?.metadata.uid;
    stage.pods.startOn('arc-1', restored, true);
    await expectKeptMeanwhile(stage, before, /its new volume may contain data/);
  },
);

export const movedByHand = scenario(
  '48l',
  'an administrator moves the data to an existing volume, and the pod fails to start for another reason',
  options,
  async (stage) => {
    await stage.healthy();
    const moved = stage.pods.snapshot('arc-1');
    const { volumes } = stage.world.kubernetes;
    volumes.provide(moved);
    await stage.polls(1);
    const before = stage.pods.find('arc-1')?.metadata.uid;
    volumes.forget(stage.pods.startOnAnother('arc-1'));
    stage.pods.startOn('arc-1', moved);
    await expectKeptMeanwhile(stage, before, /PersistentVolume pv-snapshot-of-arc-1 existed before its PVC/);
  },
);
