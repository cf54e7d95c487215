import type { RaftClusterStatus } from '../../../../src/api/raftcluster.ts';
import type { StoreDriver } from '../../../../src/stores/common/driver.ts';
import { scenario } from '../scenario.ts';
import { ids, type Stage } from '../stage.ts';

/** A poll interval of 10 s, and a full poll that waits for timeouts. Milliseconds. */
const onePoll = 16_000;

interface Fault {
  readonly begin: () => void;
  readonly isShown: (status: RaftClusterStatus) => boolean;
}

/** Waits until two rechecks have found nothing, causes the fault, and expects that no recheck misses it. */
async function noticesAtRest(stage: Stage, { begin, isShown }: Fault): Promise<void> {
  let unchanged = 0;
  const through = (driver: StoreDriver): StoreDriver => ({
    ...driver,
    recheck: async (request) => {
      const result = (await driver.recheck?.(request)) ?? { kind: 'changed' };
      if (result.kind === 'unchanged') unchanged++;
      return result;
    },
  });
  Object.assign(stage.world.options, { through });
  await stage.healthy();
  const before = unchanged;
  await stage.until('two rechecks', () => unchanged >= before + 2);
  begin();
  await stage.shows('the fault in the next poll', isShown, onePoll);
  stage.expect(unchanged === before + 2, 'a recheck missed the fault');
}

const oneNotLive = ({ liveVoters }: RaftClusterStatus): boolean => liveVoters === 4;

export const followerCutOff = scenario(
  '45d',
  'at rest, a follower is cut off but still responds',
  {},
  async (stage) => {
    await noticesAtRest(stage, { begin: () => stage.store.isolate('arc-3'), isShown: oneNotLive });
    stage.store.reconnect('arc-3');
    await stage.settled({ voters: ids(5) });
  },
);

export const quorumCutOff = scenario('45e', 'at rest, the leader loses its quorum', {}, async (stage) => {
  const followers = ids(5).slice(1);
  await noticesAtRest(stage, {
    begin: () => stage.store.isolate(...followers),
    isShown: ({ leader }) => leader === undefined,
  });
  stage.store.reconnect(...followers);
  await stage.settled({ voters: ids(5) });
});

export const leaderMoves = scenario('45f', 'at rest, another member becomes the leader', {}, async (stage) => {
  await noticesAtRest(stage, {
    begin: () => stage.store.node('arc-0').raft.transfer(() => {}, 'arc-2'),
    isShown: ({ leader }) => leader === 'arc-2',
  });
  await stage.settled({ voters: ids(5) });
});

export const standbyStopsApplying = scenario(
  '45g',
  'at rest, a standby stops applying its log',
  { store: 'Vault' },
  async (stage) => {
    const limit = (appliedUpTo: number) => Object.assign(stage.store.node('arc-1'), { appliedUpTo });
    await noticesAtRest(stage, {
      begin: () => limit(stage.store.node('arc-1').raft.disk.appliedIndex),
      isShown: oneNotLive,
    });
    limit(Infinity);
    await stage.settled({ voters: ids(5) });
  },
);

export const standbyStopsForwarding = scenario(
  '45h',
  'at rest, a standby stops forwarding requests',
  { store: 'Vault' },
  async (stage) => {
    const cut = (isForwardingCut: boolean) => Object.assign(stage.store.node('arc-1'), { isForwardingCut });
    await noticesAtRest(stage, { begin: () => cut(true), isShown: oneNotLive });
    cut(false);
    await stage.settled({ voters: ids(5) });
  },
);
