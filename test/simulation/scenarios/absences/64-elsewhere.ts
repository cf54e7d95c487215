import { cluster } from '../../world/world.ts';
import { natsPods } from '../nats/jetstream.ts';
import { type Scenario, scenario, type ScenarioOptions } from '../scenario.ts';
import { ids, type Stage } from '../stage.ts';

/** Far longer than the delay of 10 s, a takeover and a new process's first wait together. Milliseconds. */
const longOutage = 120_000;

const underIp = scenario(
  '64a',
  'a member runs in another cluster under an IP address, and restarts',
  { replicas: 3, except: 'Vault' },
  async (stage) => {
    await stage.healthy();
    stage.world.elsewhere.create({ name: 'arc-3', host: '198.51.100.7' });
    await outlives(stage, 'arc-3');
    await restartsElsewhere(stage, 'arc-3', 12_000);
    await decommissionOnceGone(stage, 'arc-3', ids(3));
  },
);

const unprotected = { members: [{ statefulSet: 'arc', protectedOrdinals: [] }] };

const acrossRestart = scenario(
  '64b',
  'ordinals.start moves a member to another cluster, and it is down while the operator restarts',
  { spec: unprotected },
  async (stage) => {
    await stage.healthy({ leader: 'arc-1' });
    await move(stage, 'arc-0', () =>
      stage.users.editSet(stage.world.set('arc'), (spec) => ({ ...spec, replicas: 4, ordinals: { start: 1 } })),
    );
    await restartsElsewhere(stage, 'arc-0', longOutage, () => {
      stage.operator.crash();
      stage.startOperator();
    });
    await decommissionOnceGone(stage, 'arc-0', ids(5).slice(1));
  },
);

const acrossFailover = scenario(
  '64c',
  'a member in another cluster is down while a standby operator takes over',
  {},
  async (stage) => {
    await stage.healthy({ operator: { elects: true } });
    const first = stage.operator;
    stage.startOperator({ elects: true });
    await move(stage, 'arc-4', () => stage.scale(4));
    await restartsElsewhere(stage, 'arc-4', longOutage, () => first.crash());
    await decommissionOnceGone(stage, 'arc-4', ids(4));
  },
);

const comesHome = scenario(
  '64d',
  'a member returns from another cluster, and is then scaled away',
  {},
  async (stage) => {
    await stage.healthy();
    await move(stage, 'arc-4', () => stage.scale(4));
    stage.world.elsewhere.stop('arc-4');
    stage.scale(5);
    await stage.settled({ voters: ids(5) });
    stage.expectDeletes([]);

    stage.scale(4);
    await stage.settled({ voters: ids(4) });
    stage.expectDeletes(['arc-4']);
  },
);

const neverStartsAtHome = scenario(
  '64e',
  'a member in another cluster is down while its local pod returns, never starts and is scaled away again',
  {},
  async (stage) => {
    await stage.healthy();
    await move(stage, 'arc-4', () => stage.scale(4));
    stage.world.elsewhere.stop('arc-4');
    stage.pods.hold('arc-4');
    stage.scale(5);
    await stage.verdict('arc-4', 'Keep', 'InRange');
    await stage.polls(2);
    stage.scale(4);
    await stage.pass(longOutage);
    await decommissionOnceGone(stage, 'arc-4', ids(4));
  },
);

const onNats = scenario('64h', 'a NATS server moves to another cluster, and restarts', natsPods(5), async (stage) => {
  await stage.healthy();
  await move(stage, 'arc-4', () => stage.scale(4));
  await restartsElsewhere(stage, 'arc-4', longOutage);
  await decommissionOnceGone(stage, 'arc-4', ids(4));
});

const backUnseen = scenario(
  '64i',
  'the pod of a long dead member returns and is scaled away again while the watches stall',
  { spec: { removal: { mode: 'Observe' } } },
  async (stage) => {
    await stage.healthy();
    stage.store.ungraceful();
    stage.scale(4);
    await stage.verdict('arc-4', 'Blocked', 'ObserveOnly');
    const thaw = stage.world.kubernetes.server.freezeWatches(({ kind }) => kind !== 'raftclusters');
    stage.scale(5);
    await stage.polls(4);
    stage.scale(4);
    await stage.until('pod arc-4 is gone', () => stage.pods.find('arc-4') === undefined);
    // A relist replaces the events, so the operator never sees that the pod was back.
    stage.world.kubernetes.server.closeWatches('expire', ({ kind }) => kind !== 'raftclusters');
    thaw();
    stage.users.setMode(cluster, 'Automatic');
    await stage.settled({ voters: ids(4) });
    stage.expectDeletes(['arc-4']);
  },
);

const clearedMark = scenario(
  '64j',
  'a member returns from another cluster, and a standby operator takes over during its next scale-down',
  {},
  async (stage) => {
    await stage.healthy({ operator: { elects: true } });
    const first = stage.operator;
    stage.startOperator({ elects: true });
    await move(stage, 'arc-4', () => stage.scale(4));
    stage.world.elsewhere.stop('arc-4');
    stage.scale(5);
    await stage.settled({ voters: ids(5) });
    stage.scale(4);
    await stage.verdict('arc-4', 'Waiting', 'Settling');
    first.stop();
    await stage.settled({ voters: ids(4) });
    stage.expectDeletes(['arc-4']);
  },
);

/** A store that reports the age of its last contact measures it by its own clock. */
function fastClock(number: string, options: ScenarioOptions): Scenario {
  const title = 'a dead member waits for minutes while the operator’s clock runs fast';
  return scenario(number, title, { ...options, spec: { removal: { mode: 'Observe' } } }, async (stage) => {
    await stage.healthy({ operator: { clock: { rate: 1.1 } } });
    stage.store.ungraceful();
    stage.scale(4);
    await stage.pass(300_000);
    await stage.verdict('arc-4', 'Blocked', 'ObserveOnly');
    stage.users.setMode(cluster, 'Automatic');
    await stage.settled({ voters: ids(4) });
    stage.expectDeletes(['arc-4']);
  });
}

export const elsewhere: readonly Scenario[] = [
  underIp,
  acrossRestart,
  acrossFailover,
  comesHome,
  neverStartsAtHome,
  fastClock('64f', { store: 'Vault' }),
  fastClock('64g', natsPods(5)),
  onNats,
  backUnseen,
  clearedMark,
];

/** Scales the pod away, and starts it with its data in another cluster. */
async function move(stage: Stage, name: string, scaleAway: () => void): Promise<void> {
  const pod = stage.pods.find(name);
  const disk = pod && stage.world.kubernetes.volumes.diskOf(pod);
  stage.store.ungraceful();
  scaleAway();
  await stage.until(`pod ${name} is gone`, () => stage.pods.find(name) === undefined);
  stage.world.elsewhere.create({ name, disk });
  await outlives(stage, name);
}

async function outlives(stage: Stage, id: string): Promise<void> {
  await stage.verdict(id, 'Blocked', 'StillAlive', /decommission/);
  await stage.polls(3);
}

async function restartsElsewhere(stage: Stage, id: string, down: number, meanwhile = () => {}): Promise<void> {
  const { world } = stage;
  world.elsewhere.stop(id);
  meanwhile();
  await stage.pass(down);
  world.elsewhere.start(id);
  await stage.until(`${id} is a live voter again`, () => world.store.liveVoters.includes(id));
  stage.expectDeletes([]);
}

async function decommissionOnceGone(stage: Stage, id: string, voters: readonly string[]): Promise<void> {
  stage.world.elsewhere.stop(id);
  await stage.polls(4);
  await stage.verdict(id, 'Blocked', 'StillAlive', /decommission/);
  stage.expectDeletes([]);
  stage.users.decommission(cluster, [stage.world.store.shownId(id)]);
  await stage.settled({ voters });
  stage.expectDeletes([id]);
}
