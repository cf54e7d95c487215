import type { Backend } from './backend.ts';
import { ids, ledByFirstPod, memberIds, pods, type Script, shortTimeout } from './script.ts';

const setup = { sets: pods(5), spec: shortTimeout };
/** Only Arc lets a removed member rejoin with its old data. */
const onArc = { ...setup, simulation: { store: 'Arc' } } as const;
const podIsBack = /Pod arc-4 is back, but the removal request .* may still take/;

export const backInFlightUndone: Script = {
  id: '8a',
  title: '5→3→5 while a DELETE hangs without effect',
  setup,
  async steps(run) {
    await run.setFaults({ delete: 'hang', count: 1 });
    await scaleUpDuringRemoval(run, 3);
    await run.verdict('arc-4', 'Removing', 'RemovalUnconfirmed', podIsBack);
    await run.expectEvents('RemovalUnconfirmed');
    await run.onTestBed((_, { raft }) =>
      raft.becomes('five live voters', ({ liveVoters, removal }) => liveVoters === 5 && removal !== undefined),
    );
    await run.snapshot('the pod is back during the removal');

    // The operator verifies that the request had no effect, and keeps both members.
    await run.settled(ids(5));
    await run.verdict('arc-4', 'Keep', 'InRange', /is desired by StatefulSet arc \(ordinals 0 to 4\)/);
    await run.polls();
    run.expectDeletes({ member: 'arc-4', fault: 'hang', status: undefined });
    run.expectRemovals('arc-4 NotRemoved');
    await run.expectEvents('NotRemoved');
  },
};

export const backInFlightRemoved: Script = {
  id: '8b',
  title: 'the pod returns while a successful DELETE has no response yet',
  setup: onArc,
  async steps(run) {
    await run.setFaults({ delete: 'hang-after-success', count: 1 });
    // On the test bed, the removal of a second member would race with the scale-up.
    await scaleUpDuringRemoval(run, run.isSimulated ? 3 : 4);
    // The store adds the removed member again. The operator does not.
    await run.onTestBed((_, { store }) => store.everyNodeLists(ids(5)));
    await run.settled(ids(5));
    await run.polls();
    run.expectDeletes({ member: 'arc-4', fault: 'hang-after-success', status: undefined });
    run.expectRemovals('arc-4 Removed');
    await run.snapshot('the member has rejoined');
  },
};

export const backInFlightTooEarly: Script = {
  id: '8c',
  title: '5→3→5 before a delayed DELETE takes effect',
  setup: {
    ...setup,
    leader: 'arc-0',
    spec: { admin: { removeTimeout: '30s' } },
    simulation: { store: 'Arc', spec: shortTimeout },
  },
  async steps(run) {
    await ledByFirstPod(run);
    await run.onTestBed((scene) => scene.skipTimings());
    await run.setFaults({ delete: 'slow-before', delayMs: run.isSimulated ? 12_000 : 25_000, count: 1 });
    await scaleUpDuringRemoval(run, 3);
    await run.verdict('arc-4', 'Removing', 'RemovalUnconfirmed', podIsBack);
    await run.onTestBed(async (_, { raft, store }) => {
      await raft.becomes('five live voters', ({ liveVoters, removal }) => liveVoters === 5 && removal !== undefined);
      // Without pre-vote, the returning members can depose the request's receiver, and only a leader can carry it out.
      await store.leadBy('arc-0');
    });
    // The request removes a live voter, as the event warned. The store then adds it again.
    await run.shows('the finished removal', ({ removal, removals }) => !removal && removals?.length === 1);
    await run.settled(ids(5));
    await run.expectEvents('RemovalUnconfirmed', 'Removed');
    await run.polls();
    run.expectDeletes({ member: 'arc-4', fault: 'slow-before', status: 200 });
    run.expectRemovals('arc-4 Removed');
    await run.snapshot('the member has rejoined');
  },
};

export const deletedInFlight: Script = {
  id: '34a',
  title: 'the RaftCluster is deleted during a removal and recreated immediately',
  setup: { ...setup, leader: 'arc-0', timed: 'later' },
  async steps(run) {
    await run.setFaults({ delete: 'hang', member: 'arc-4', count: 1 });
    run.ungraceful();
    await run.scale(3);
    await run.deletion('arc-4');
    await run.recreateRaftCluster();
    await run.verdict('arc-4', 'Waiting', 'Queued');
    run.expectDeletes({ member: 'arc-4' });

    await run.settled(ids(3));
    run.expectDeletes(
      { member: 'arc-4', fault: 'hang', status: undefined },
      { member: 'arc-4', status: 200 },
      { member: 'arc-3', status: 200 },
    );
    // The new RaftCluster has no record of the first DELETE, so it waits out the 3 s fence and the 15 s timeout.
    const [first = 0, second = 0] = run.deletionTimes();
    run.expect(second - first >= (run.isSimulated ? 18_000 : 17_500), `it waited only ${second - first} ms`);
    run.expectRemovals('arc-4 Removed', 'arc-3 Removed');
    await run.snapshot('the new RaftCluster, when all is done');
  },
};

const twoSets = [
  { name: 'arc', replicas: 4, orderedReady: true },
  { name: 'more', replicas: 3 },
] as const;

export const backButNeverStarts: Script = {
  id: '42',
  title: 'the StatefulSet is scaled up during a removal, and the pod never starts',
  setup: { sets: twoSets, leader: 'arc-0', spec: shortTimeout, timed: 'later' },
  async steps(run) {
    await ledByFirstPod(run);
    await run.setFaults({ delete: 'hang', member: 'arc-3', count: 1 });
    run.ungraceful();
    await run.scale(2);
    await run.verdict('arc-3', 'Waiting', 'Settling');
    await run.scale(2, 'more');
    await run.deletion('arc-3');
    // With OrderedReady, the controller does not create arc-3 while arc-2 is down.
    run.hold('arc-2');
    await run.scale(4);
    await run.verdict('arc-3', 'Removing', 'RemovingVoter');
    await run.shows('two finished removals', ({ removals }) => removals?.length === 2);
    run.expectRemovals('arc-3 NotRemoved', 'more-2 Removed');
    await run.verdict('arc-3', 'Keep', 'InRange');
    await run.snapshot('the other candidate is gone, the pod still does not start');
    await run.inSimulation(() => run.manyPolls());
    run.expectDeletes({ member: 'arc-3', fault: 'hang' }, { member: 'more-2', status: 200 });

    run.release('arc-2');
    await run.settled(memberIds(twoSets).slice(0, -1));
    run.expectDeletes({ member: 'arc-3', fault: 'hang', status: undefined }, { member: 'more-2', status: 200 });
  },
};

async function scaleUpDuringRemoval(run: Backend, replicas: number): Promise<void> {
  run.ungraceful();
  await run.scale(replicas);
  await run.deletion('arc-4');
  await run.scale(5);
}
