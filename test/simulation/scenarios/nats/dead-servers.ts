import { accountUsersSecret } from '../../nats/nats-kind.ts';
import { cluster, namespace } from '../../world/world.ts';
import { ids } from '../stage.ts';
import { onNats, pastDeadline } from './jetstream.ts';

const evacuated = onNats('60a', '5→3, and both dead servers hold replicas', {}, async (stage, js) => {
  js.create('ORDERS', [0, 1, 4], { consumerOn: 'arc-1' });
  js.create('EVENTS', [1, 2, 3], { account: '$G' });
  stage.scale(3);
  await stage.verdict('arc-4', 'Waiting', 'DataAtRisk', /ORDERS.* Evacuating/);
  await stage.settled({ voters: ids(3) });
  await js.intact();
  js.expectEvacuated('arc-4', 'arc-3');
  stage.expectDeletes(['arc-4', 'arc-3']);
  stage.expect(!stage.statuses.reasonsOf('Stalled').has('DataAtRisk'), 'an evacuation was reported as stalled');
});

const hidden = onNats(
  '60b',
  'only the dead server holds a stream, and the user brings it back',
  {},
  async (stage, js) => {
    js.create('SINGLE', [4], { consumerOn: 'arc-4' });
    js.create('ORDERS', [0, 1, 4]);
    stage.scale(4);
    await js.blocks('arc-4', /may hold 1 stream that no responding member has: .*SINGLE/);
    js.expectEvacuated();
    stage.scale(5);
    await stage.settled({ voters: ids(5) });
    js.desire(4);
    await stage.settled({ voters: ids(4) });
    await js.intact();
    stage.expectDeletes(['arc-4']);
  },
);

const accepted = onNats(
  '60c',
  'the user accepts the loss of a hidden stream',
  { loss: 'accepted' },
  async (stage, js) => {
    js.create('SINGLE', [4], { account: '$G' });
    stage.scale(4);
    await js.blocks('arc-4', /SINGLE.*acceptDataLoss/);
    js.acceptLoss('arc-4');
    await stage.settled({ voters: ids(4) });
    stage.expectDeletes(['arc-4']);
  },
);

const unlisted = onNats('60d', 'the dead server holds a stream of an account without a user', {}, async (stage, js) => {
  js.create('SECRET', [4], { account: 'PRIVATE' });
  js.create('ORDERS', [0, 1, 4]);
  stage.scale(4);
  await js.blocks('arc-4', /streams of arc-4 are unknown: .*PRIVATE/);
  js.expectEvacuated();
  stage.scale(5);
  await stage.settled({ voters: ids(5) });
  await js.intact();
});

const wrongPassword = onNats('60e', 'an account user has the wrong password', {}, async (stage, js) => {
  const secret = { namespace, name: accountUsersSecret };
  const { data = {} } = stage.world.kubernetes.objects.get('secrets', namespace, accountUsersSecret) ?? {};
  js.create('ORDERS', [0, 1, 4]);
  stage.users.setSecret(secret, { 'list-app': 'wrong-0123456789' });
  stage.operator.crash();
  stage.startOperator();
  stage.scale(4);
  await js.blocks('arc-4', /streams of arc-4 are unknown: .*APP cannot be listed/);
  stage.users.setSecret(secret, { 'list-app': atob(data['list-app'] ?? '') });
  await stage.settled({ voters: ids(4) });
  await js.intact();
  stage.expectDeletes(['arc-4']);
});

const tooFew = onNats('60f', 'a stream has more replicas than servers remain', {}, async (stage, js) => {
  const stream = js.create('WIDE', [0, 1, 2, 3, 4]);
  stage.scale(4);
  await js.blocks('arc-4', /Only 4 members would remain.*WIDE/);
  stage.world.nats.streams.shrink(stream, ['arc-0', 'arc-1', 'arc-2']);
  await stage.settled({ voters: ids(4) });
  await js.intact();
  stage.expectDeletes(['arc-4']);
});

const observed = onNats('60g', 'Observe mode, and then a suspended RaftCluster', {}, async (stage, js) => {
  js.create('ORDERS', [0, 1, 4]);
  stage.users.setMode(cluster, 'Observe');
  stage.scale(4);
  await stage.verdict('arc-4', 'Blocked', 'ObserveOnly', /ORDERS.*not evacuated/);
  await js.expectIdle();
  stage.users.suspend(cluster, true);
  stage.users.setMode(cluster, 'Automatic');
  await js.expectIdle();
  js.expectEvacuated();
  stage.users.suspend(cluster, false);
  await stage.settled({ voters: ids(4) });
  stage.expectDeletes(['arc-4']);
});

const cannotEvacuate = onNats('60h', 'NATS 2.14, 5→3', { nats: { version: '2.14.10' } }, async (stage, js) => {
  js.create('ORDERS', [0, 1, 3]);
  stage.scale(3);
  await stage.until('arc-4, which holds nothing, to be removed', () => stage.world.store.committed.length === 4);
  await js.blocks('arc-3', /ORDERS.*2\.14\.10 cannot evacuate/);
  js.acceptLoss('arc-3');
  await js.expectIdle();
  js.expectEvacuated();
  stage.expectDeletes(['arc-4']);
});

const stuck = onNats('60i', 'a consumer on the dead server keeps its stream from moving', {}, async (stage, js) => {
  const stream = js.create('ORDERS', [0, 1, 4], { consumerOn: 'arc-4' });
  stage.scale(4);
  await stage.verdict('arc-4', 'Waiting', 'DataAtRisk', /waiting for consumer 'worker' to migrate/);
  await stage.pass(540_000);
  stage.expect(stage.member('arc-4')?.verdict === 'Waiting', 'the evacuation was given less than nine minutes');
  await stage.verdict('arc-4', 'Blocked', 'DataAtRisk', /'worker'.*No stream has moved for 10 minutes/);
  await stage.condition('Stalled', { reason: 'DataAtRisk' });
  stage.expect(js.evacuated.length === 1, `a move in progress was requested ${js.evacuated.length} times`);
  stage.scale(5);
  await stage.settled({ voters: ids(5) });
  await js.intact();
  stage.expect(stream.consumers.has('worker'), 'the consumer is gone');
});

const noQuorum = onNats('60j', 'two replicas leave, and the third lags', {}, async (stage, js) => {
  const { stalled } = stage.world.nats.streams;
  js.create('ORDERS', [2, 3, 4]);
  stalled.add('arc-2');
  stage.pods.crash('arc-2');
  stage.pods.hold('arc-2');
  await stage.pass(10_000);
  stage.pods.release('arc-2');
  await stage.becomesHealthy();
  stage.scale(3);
  await stage.until('both pods to be gone', () => stage.pods.all.length === 3);
  stalled.clear();
  await stage.verdict('arc-3', 'Blocked', 'DataAtRisk', /No stream has moved.*--replicas=5/, pastDeadline);
  stage.scale(5);
  await stage.settled({ voters: ids(5) });
  await js.intact();
});

const slowCheck = onNats(
  '60k',
  'listing the streams takes almost two seconds',
  { nats: { listTime: 1_800 } },
  async (stage, js) => {
    js.create('ORDERS', [0, 1, 4]);
    const from = stage.world.now;
    stage.scale(4);
    await stage.settled({ voters: ids(4) });
    js.create('EVENTS', [0, 1, 3]);
    js.desire(3);
    await stage.settled({ voters: ids(3) });
    const doubted = stage.statuses.history
      .flatMap(({ at, status: { leader, members = [] } }) => (at > from && leader !== undefined ? members : []))
      .find(({ id, live }) => ids(3).includes(id) && !live);
    stage.expect(!stage.statuses.reasonsOf('Ready').has('ViewsDisagree'), 'the views were reported to disagree');
    stage.expect(doubted === undefined, `${doubted?.id} was not live: ${doubted?.message}`);
    stage.expectDeletes(['arc-4', 'arc-3']);
  },
);

const pinned = onNats('60l', 'the dead server holds a pinned stream', {}, async (stage, js) => {
  js.create('PINNED', [0, 1, 4], { pinnedTo: ['arc-0', 'arc-1', 'arc-4'] });
  stage.scale(4);
  await js.blocks('arc-4', /PINNED is restricted by/);
});

const notDead = onNats(
  '60m',
  'a desired pod stays down while a dead server is evacuated',
  { replicas: 7 },
  async (stage, js) => {
    js.create('ORDERS', [0, 1, 6]);
    js.create('EVENTS', [0, 1, 5]);
    stage.pods.stayDown('arc-5');
    stage.scale(6);
    await stage.until('arc-6 to be removed', () => stage.world.store.committed.length === 6);
    await stage.polls();
    js.expectEvacuated('arc-6');
    stage.pods.release('arc-5');
    await stage.settled({ voters: ids(6) });
    await js.intact();
    stage.expectDeletes(['arc-6']);
  },
);

const onlyUnlisted = onNats(
  '60n',
  'the only stream is on the dead server, in an account without a user',
  {},
  async (stage, js) => {
    js.create('SECRET', [4], { account: 'PRIVATE' });
    stage.scale(4);
    await js.blocks('arc-4', /streams of arc-4 are unknown: .*PRIVATE/);
  },
);

const unreadable = onNats(
  '60o',
  'no server lists its streams in time',
  { nats: { listTime: 60_000 } },
  async (stage, js) => {
    const { nats } = stage.world;
    js.create('SINGLE', [3]);
    stage.scale(3);
    await stage.verdict('arc-4', 'Blocked', 'DataAtRisk', /streams of arc-4 are unknown/, pastDeadline);
    await js.expectIdle();
    nats.settings = { ...nats.settings, listTime: 20 };
    await js.blocks('arc-4', /may hold 1 stream.*SINGLE/);
  },
);

export const deadServers = [
  evacuated,
  hidden,
  accepted,
  unlisted,
  wrongPassword,
  tooFew,
  observed,
  cannotEvacuate,
  stuck,
  noQuorum,
  slowCheck,
  pinned,
  notDead,
  onlyUnlisted,
  unreadable,
];
