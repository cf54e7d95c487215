import type { StoreNode } from '../../store/store-node.ts';
import { cluster, namespace } from '../../world/world.ts';
import { type Scenario, scenario } from '../scenario.ts';
import { ids, type Stage } from '../stage.ts';

/** `spec.removal.delay` in milliseconds. It leaves room for a break in the middle. */
const delay = 60_000;
const spec = { removal: { delay: '60s' } };
const sets = [{ name: 'arc', replicas: 5, parallel: true }];

function wakeUp(number: string, resting: number): Scenario {
  const title = `a store of 5 rests at ${resting}, and wakes with 3 and then 5 pods`;
  return scenario(number, title, { sets, spec }, async (stage) => {
    await stage.healthy();
    stage.store.ungraceful();
    stage.scale(resting);
    await stage.pass(2 * delay);
    stage.scale(3);
    await stage.until('a leader is elected', () => stage.store.leader !== undefined);
    await stage.pass(delay / 2);
    await stage.verdict('arc-4', 'Waiting', 'Settling');
    stage.scale(5);
    await stage.settled({ voters: ids(5) });
    stage.expectDeletes([]);
  });
}

const decommissioned = scenario('65b', 'a decommissioned member is heard during the delay', { spec }, async (stage) => {
  const node = await scaleAwayFrozen(stage);
  stage.users.decommission(cluster, [stage.world.store.shownId('arc-4')]);
  await stage.pass(delay / 2);
  await heardBriefly(stage, node);
  await removedAfterWholeDelay(stage, 'arc-4', ids(4));
});

const lostDisk = scenario(
  '65c',
  'a member whose volume is lost is heard during the delay',
  { store: 'Etcd', replicas: 3, spec: { removal: { ...spec.removal, lostDisks: 'Remove' } } },
  async (stage) => {
    await stage.healthy();
    const node = stage.store.node('arc-1');
    node.isolate(true);
    stage.world.kubernetes.volumes.discard(namespace, 'arc-1');
    stage.pods.deleteByForce('arc-1', Infinity);
    await stage.verdict('arc-1', 'Waiting', 'Settling', /Volume was lost/);
    await stage.pass(delay / 2);
    await heardBriefly(stage, node);
    await removedAfterWholeDelay(stage, 'arc-1', ['arc-0', 'arc-1~2', 'arc-2']);
  },
);

const quorumLost = scenario('65d', 'quorum is lost in the middle of the delay', { sets, spec }, async (stage) => {
  await stage.healthy();
  stage.store.ungraceful();
  stage.scale(4);
  await stage.pass(delay / 2);
  await loseQuorum(stage, () => stage.verdict('arc-4', 'Waiting', 'Settling', /delay is paused.*QuorumLost/));
  await stage.pass(delay / 2 - 1_000);
  stage.expectDeletes([]);
  await stage.until('the removal of arc-4', () => stage.sent.length > 0, 25_000);
  await stage.settled({ voters: ids(4) });
  stage.expectDeletes(['arc-4']);
});

const unwatched = scenario(
  '65e',
  'a member is heard while the operator is paused, and only the former leader knows',
  { spec },
  async (stage) => {
    const node = await scaleAwayFrozen(stage);
    await stage.pass(delay / 6);
    stage.operator.process.pause(delay * 0.6);
    await heardBriefly(stage, node);
    await stage.store.leadBy(stage.store.leader === 'arc-1' ? 'arc-2' : 'arc-1');
    await removedAfterWholeDelay(stage, 'arc-4', ids(4));
  },
);

/** It fails on Vault: see `test/known-failures/seeds.ts`. */
const interimLeader = scenario(
  '65l',
  'a member is heard while the operator is paused, by a leader that then gives way to the former one',
  { except: 'Vault', spec },
  async (stage) => {
    const node = await scaleAwayFrozen(stage);
    const { leader = '' } = stage.store;
    await stage.pass(delay / 6);
    stage.operator.process.pause(delay * 0.6);
    await stage.store.leadBy(leader === 'arc-1' ? 'arc-2' : 'arc-1');
    await heardBriefly(stage, node);
    await stage.store.leadBy(leader);
    await removedAfterWholeDelay(stage, 'arc-4', ids(4));
  },
);

const beforeTakeover = scenario(
  '65f',
  'a member is heard just before a standby operator takes over',
  { spec },
  async (stage) => {
    const node = await scaleAwayFrozen(stage, true);
    const first = stage.operator;
    stage.startOperator({ elects: true });
    await stage.pass(delay / 3);
    await heardBriefly(stage, node);
    first.stop();
    await removedAfterWholeDelay(stage, 'arc-4', ids(4));
  },
);

const addedByHand = scenario(
  '65g',
  'a user removes the member of an absent pod during the delay, and adds one for it again',
  { except: 'Vault', spec },
  async (stage) => {
    const { store, options } = stage.world;
    await stage.healthy();
    const { address = '' } = store.committed.find(({ id }) => id === 'arc-4') ?? {};
    stage.store.ungraceful();
    stage.scale(4);
    await stage.verdict('arc-4', 'Waiting', 'Settling');
    await stage.pass(8_000);
    store.leader?.raft.change({ kind: 'removeServer', id: 'arc-4' }, () => {});
    // On etcd the new member has another ID, which shows the change even between two polls.
    await stage.pass(options.store === 'Etcd' ? 200 : delay / 4);
    if (options.store === 'Etcd') stage.store.add('arc-4');
    else store.leader?.raft.change({ kind: 'addVoter', id: 'arc-4', address }, () => {});
    await removedAfterWholeDelay(stage, options.store === 'Etcd' ? 'arc-4~2' : 'arc-4', ids(4));
  },
);

const election = scenario('65h', 'the store elects another leader early in the delay', { spec }, async (stage) => {
  await stage.healthy();
  stage.store.ungraceful();
  stage.scale(4);
  await stage.verdict('arc-4', 'Waiting', 'Settling');
  await stage.pass(2_000);
  await stage.store.leadBy('arc-1');
  await stage.until('the removal of arc-4', () => stage.sent.length > 0, delay);
  await stage.settled({ voters: ids(4) });
  stage.expectDeletes(['arc-4']);
});

function newLeader(number: string, seconds: number): Scenario {
  const title = `a member returns at the end of a delay of ${seconds} s, and only a new leader hears it`;
  return scenario(number, title, { store: 'Arc', spec: { removal: { delay: `${seconds}s` } } }, async (stage) => {
    const node = await scaleAwayFrozen(stage);
    await stage.pass(seconds * 1000 - 8_000);
    await stage.store.leadBy(stage.store.leader === 'arc-1' ? 'arc-2' : 'arc-1');
    await heardBriefly(stage, node);
    await stage.pass((seconds * 1000) / 2);
    stage.expectDeletes([]);
    await stage.settled({ voters: ids(4) });
    stage.expectDeletes(['arc-4']);
  });
}

const heardWithoutOperator = scenario('65m', 'a member is heard while no operator runs', { spec }, async (stage) => {
  const node = await scaleAwayFrozen(stage);
  await stage.pass(delay * 0.75);
  stage.operator.crash();
  await heardBriefly(stage, node);
  stage.startOperator();
  await removedAfterWholeDelay(stage, 'arc-4', ids(4));
});

const desiredWithoutOperator = scenario(
  '65n',
  'a pod is desired again while no operator runs, and never starts',
  { sets, spec },
  async (stage) => {
    await stage.healthy();
    stage.store.ungraceful();
    stage.scale(4);
    await stage.pass(delay * 0.75);
    stage.operator.crash();
    stage.pods.hold('arc-4');
    stage.scale(5);
    await stage.until('pod arc-4 exists', () => stage.pods.find('arc-4') !== undefined);
    stage.scale(4);
    await stage.until('pod arc-4 is gone', () => stage.pods.find('arc-4') === undefined);
    stage.startOperator();
    await removedAfterWholeDelay(stage, 'arc-4', ids(4));
  },
);

const backAfterOutage = scenario(
  '65o',
  'a member returns just after an outage that began when its delay had passed',
  { sets, spec: { removal: { ...spec.removal, mode: 'Observe' } } },
  async (stage) => {
    const node = await scaleAwayFrozen(stage);
    await stage.verdict('arc-4', 'Blocked', 'ObserveOnly');
    await loseQuorum(stage, () => stage.users.setMode(cluster, 'Automatic'));
    await stage.shows('a leader', ({ leader }) => leader !== undefined);
    await stage.pass(8_000);
    node.thaw();
    await stage.verdict('arc-4', 'Blocked', 'StillAlive');
    stage.expectDeletes([]);
  },
);

const shortDelay = scenario(
  '65p',
  'a member reaches a new leader just after a delay of 10 s, within two heartbeats',
  { store: 'Arc' },
  async (stage) => {
    const node = await scaleAwayFrozen(stage);
    await stage.pass(5_000);
    await stage.store.leadBy('arc-1');
    await stage.pass(6_000);
    node.thaw();
    await stage.verdict('arc-4', 'Blocked', 'StillAlive');
    stage.expectDeletes([]);
  },
);

export const breaks: readonly Scenario[] = [
  wakeUp('65a', 0),
  decommissioned,
  lostDisk,
  quorumLost,
  unwatched,
  beforeTakeover,
  addedByHand,
  election,
  wakeUp('65i', 2),
  newLeader('65j', 60),
  newLeader('65k', 10),
  interimLeader,
  heardWithoutOperator,
  desiredWithoutOperator,
  backAfterOutage,
  shortDelay,
];

/** Stops two more voters for a whole delay. */
async function loseQuorum(stage: Stage, meanwhile: () => unknown): Promise<void> {
  for (const pod of ['arc-1', 'arc-2']) stage.pods.stayDown(pod);
  await stage.condition('QuorumHealthy', { status: 'False', reason: 'QuorumLost' });
  await meanwhile();
  await stage.pass(delay);
  for (const pod of ['arc-1', 'arc-2']) stage.pods.release(pod);
  await stage.until('a quorum runs', () => stage.world.store.hasQuorum);
}

/** Scales arc-4 away, while its process survives in a frozen state. */
async function scaleAwayFrozen(stage: Stage, elects = false): Promise<StoreNode> {
  await stage.healthy({ operator: { elects } });
  stage.store.ungraceful();
  const node = stage.store.node('arc-4');
  // Without pre-vote, a node that is cut off would raise its term and depose the leader on its return.
  node.freeze();
  stage.scale(4);
  stage.pods.deleteByForce('arc-4', Infinity);
  await stage.until('pod arc-4 stays deleted', () => stage.member('arc-4')?.reason === 'Settling');
  return node;
}

/** The process is in contact for two heartbeats of any store, and then dies. */
async function heardBriefly(stage: Stage, node: StoreNode): Promise<void> {
  node.isolate(false);
  node.thaw();
  await stage.pass(11_000);
  stage.expect(stage.world.store.liveVoters.includes(node.id), `the leader does not hear ${node.id}`);
  stage.world.kubernetes.kubelets.killLingering();
}

/** The last heartbeat that a store records may be 5 s old. */
async function removedAfterWholeDelay(stage: Stage, id: string, voters: readonly string[]): Promise<void> {
  await stage.pass(delay - 6_000);
  stage.expectDeletes([]);
  await stage.until(`the removal of ${id}`, () => stage.sent.length > 0);
  await stage.settled({ voters });
  stage.expectDeletes([id]);
}
