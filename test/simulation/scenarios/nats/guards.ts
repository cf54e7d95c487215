import { guarded } from '../disruptions/guard.ts';
import { ids, type Stage } from '../stage.ts';
import { JetStream, natsPods, onNats } from './jetstream.ts';

const five = natsPods(5);

const twoEvictions = guarded('63a', 'two pods of one stream are drained at once', five, async (stage, guard) => {
  const js = new JetStream(stage);
  js.create('ORDERS', [2, 3, 4]);
  const drain = guard.drain(['arc-3', 'arc-4']);
  await stage.pass(2_000);
  stage.expect(drain.evicted.length === 1, `${drain.evicted.length} evictions passed at once`);
  await guard.drained(drain, 2);
  await stage.pass(5_000);
  await js.intact();
  await guard.needs(4, ids(5));
});

const notCurrent = guarded(
  '63b',
  'an evicted pod is Ready long before it has caught up',
  five,
  async (stage, guard) => {
    const { stalled } = stage.world.nats.streams;
    new JetStream(stage).create('ORDERS', [2, 3, 4]);
    stalled.add('arc-4');
    await guard.expectEvicted('arc-4');
    const drain = guard.drain(['arc-3']);
    await guard.expectKept('arc-3');
    await guard.shows('EvictionsBlocked', /Not yet current in all their streams: arc-4/);
    stalled.clear();
    await guard.drained(drain, 1);
    await stage.pass(5_000);
    await guard.needs(4, ids(5));
  },
);

const deadVoter = guarded('63c', 'a drain meets a stream that is short of a replica', five, async (stage, guard) => {
  new JetStream(stage).create('ORDERS', [2, 3, 4]);
  stage.pods.stayDown('arc-4');
  await guard.shows('EvictionsBlocked');
  await stage.polls();
  await guard.expectRefused('arc-3', 'arc-0');
  stage.pods.release('arc-4');
  await guard.needs(4, ids(5));
});

const rollout = guarded(
  '63d',
  'a rollout waits for each server to catch up',
  { ...five, nats: { copyTime: 200_000 } },
  async (stage, guard) => {
    const js = new JetStream(stage);
    js.create('ORDERS', [2, 3, 4]);
    js.create('EVENTS', [0, 1, 2]);
    stage.users.restart(stage.world.set('arc'));
    await stage.until('the rollout to begin', () => guard.outdated.length > 0);
    await guard.rolledOut();
    await js.intact();
    await guard.needs(4, ids(5));
  },
);

const unreadable = guarded(
  '63e',
  'a serving pod cannot be read while another replica is down',
  five,
  async (stage, guard) => {
    new JetStream(stage).create('ORDERS', [2, 3, 4]);
    stage.pods.stayDown('arc-4');
    await stage.polls();
    stage.store.faults({ view: 'hang' }, 'arc-3');
    await stage.polls(3);
    await guard.expectRefused('arc-3');
    stage.store.faults({}, 'arc-3');
    stage.pods.release('arc-4');
    await guard.needs(4, ids(5));
  },
);

const minSafe = onNats(
  '63f',
  'minSafeReplicas follows the last pod that holds a stream',
  { replicas: 7 },
  async (stage, js) => {
    await showsMinSafe(stage, 4);
    js.create('SINGLE', [4]);
    await showsMinSafe(stage, 5, 'Pod arc-4 holds streams.');
    stage.store.faults({ view: 'hang' }, 'arc-6');
    await showsMinSafe(stage, 7, 'Pod arc-6 is down or catching up, and may hold streams.');
    stage.store.faults({}, 'arc-6');
    await showsMinSafe(stage, 5, 'Pod arc-4 holds streams.');
  },
);

/** Each of these servers stays Ready, but its replica of one new stream takes no more messages. */
function fallBehind(stage: Stage, ...servers: readonly string[]): void {
  for (const server of servers) {
    new JetStream(stage).create(`ORDERS${server.at(-1)}`, [0, 1, 2]).copies.set(server, 1);
    stage.world.nats.streams.stalled.add(server);
  }
}

const staysBehind = guarded(
  '63g',
  'a Ready server stays behind until it is restarted, and only it can be evicted',
  natsPods(3),
  async (stage, guard) => {
    fallBehind(stage, 'arc-1');
    await guard.needs(3, ids(3));
    await guard.expectRefused('arc-1');
    await guard.needs(2, ['arc-0', 'arc-2']);
    await guard.expectRefused('arc-0', 'arc-2');
    await guard.expectEvicted('arc-1');
    stage.world.nats.streams.stalled.clear();
    await guard.needs(2, ids(3));
  },
);

const neverCurrent = guarded(
  '63h',
  'a revert reaches an updated server that is live and Ready, but never current',
  natsPods(3),
  async (stage, guard) => {
    const { stalled } = stage.world.nats.streams;
    const js = new JetStream(stage);
    js.create('ORDERS', [0, 1, 2]);
    stalled.add('arc-2');
    stage.users.annotateTemplate(stage.world.set('arc'), 'example.com/max-memory', '0');
    await guard.expectKept(...ids(2));
    await guard.shows('RolloutWaiting', /arc-2 is not current.*revert the template/);
    stage.users.annotateTemplate(stage.world.set('arc'), 'example.com/max-memory', undefined);
    await guard.replaces('arc-2');
    stalled.clear();
    await guard.rolledOut();
    await js.intact();
  },
);

const twoBehind = guarded(
  '63i',
  'two servers stay behind, each in a stream that needs the other',
  natsPods(3),
  async (stage, guard) => {
    fallBehind(stage, 'arc-1', 'arc-2');
    await stage.polls();
    stage.users.restart(stage.world.set('arc'));
    await guard.expectKept(...ids(3));
    await guard.expectRefused(...ids(3));
    stage.world.nats.streams.stalled.clear();
    await guard.rolledOut();
  },
);

async function showsMinSafe(stage: Stage, replicas: number, cause?: string): Promise<void> {
  await stage.shows(`minSafeReplicas ${replicas}`, ({ statefulSets: [set] = [] }) => {
    return set?.minSafeReplicas === replicas && set.minSafeCause === cause;
  });
}

export const guards = [
  twoEvictions,
  notCurrent,
  deadVoter,
  rollout,
  unreadable,
  minSafe,
  staysBehind,
  neverCurrent,
  twoBehind,
];
