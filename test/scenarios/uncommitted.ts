import type { Backend } from './backend.ts';
import { ids, ledByFirstPod, pods, type Script, shortTimeout } from './script.ts';

const setup = { sets: pods(5), leader: 'arc-0', spec: shortTimeout, simulation: { store: 'Arc' } } as const;
const followers = ['arc-1', 'arc-2', 'arc-3'];

export const exLeaderShowsRemoval: Script = {
  id: '22b',
  title: 'a former leader reports a removal that was never committed',
  setup,
  async steps(run) {
    await appendRemoval(run, followers, 4);
    await run.cutOffLeader('arc-0', followers);

    // The former leader has the newest configuration, but it is uncommitted. The new leader still lists the member.
    await run.shows('another leader', ({ leader = '' }) => followers.includes(leader));
    await run.nodeLists('arc-0', ids(4));
    await run.shows('the first finished removal', ({ removals }) => removals?.length === 1);
    run.expectRemovals('arc-4 NotRemoved');
    const successor = run.status().leader ?? '';
    await removedByNewLeader(run);
    run.expectDeletes({ member: 'arc-4', node: 'arc-0' }, { member: 'arc-4', node: successor, status: 200 });
    await run.snapshot('removed by its successor');
  },
};

export const commitsByItself: Script = {
  id: '37',
  title: 'a removal returns 500 without quorum, and commits when quorum is restored',
  // Both removals wait for a leader.
  setup: { ...setup, timed: 'nothing' },
  async steps(run) {
    const survivors = ['arc-1', 'arc-2'];
    await appendRemoval(run, survivors, 3);
    await Promise.all(survivors.map((pod) => run.stayDown(pod)));
    await run.condition('QuorumHealthy', { status: 'False', reason: 'QuorumLost', message: /arc-1.*, arc-2/ });
    await run.verdict('arc-4', 'Removing', 'RemovalUnconfirmed');
    await run.manyPolls(4);
    run.expectDeletes({ member: 'arc-4', node: 'arc-0', status: 500 });
    run.expectRemovals();
    await run.snapshot('without quorum, and the removal unconfirmed');

    // Only the leader's log has the removal, so no other node can be elected.
    for (const pod of survivors) run.release(pod);
    await run.settled(ids(3));
    await run.shows('the cleanup', ({ leftovers, removal }) => leftovers?.length === 1 && !removal);
    run.expectRemovals('arc-4 Removed', 'arc-3 Removed');
    run.expectDeletes(
      { member: 'arc-4', status: 500 },
      { member: 'arc-3', status: 200 },
      { member: 'arc-4', status: 200 },
    );
    run.expect(run.status().leftovers?.[0]?.id === 'arc-4', 'the leftover is not arc-4');
    await run.snapshot('committed by itself, and cleaned up');
  },
};

export const neverCommitted: Script = {
  id: '38',
  title: 'the leader reports a removal, then loses leadership before it is committed',
  setup: { ...setup, timed: 'later' },
  async steps(run) {
    await appendRemoval(run, followers, 4);
    await run.inSimulation(async () => {
      // Only the former leader responds, and it alone reports the member as removed.
      for (const pod of followers) run.freeze(pod);
      await run.manyPolls(4);
      run.expectRemovals();
      await run.isolate('arc-0');
      for (const pod of followers) run.thaw(pod);
      await run.setFaults({}, ...followers);
    });
    await run.onTestBed(() => run.cutOffLeader('arc-0', followers));
    await run.shows('another leader', ({ leader = '' }) => followers.includes(leader));
    await run.onTestBed(async () => {
      await run.verdict('arc-4', 'Removing', 'RemovingVoter');
      run.expectRemovals();
      await run.snapshot('the old leader alone shows it as removed');
    });
    await removedByNewLeader(run);
    run.expectDeletes({ member: 'arc-4', node: 'arc-0', status: 500 }, { member: 'arc-4', status: 200 });
  },
};

/** The stuck followers respond but append nothing, so the removal of arc-4 reaches only the leader's log. */
async function appendRemoval(run: Backend, stuck: readonly string[], replicas: number): Promise<void> {
  await ledByFirstPod(run);
  await run.setFaults({ log: 'stuck' }, ...stuck);
  run.ungraceful();
  await run.scale(replicas);
  await run.nodeLists('arc-0', ids(4));
  run.expectRemovals();
}

async function removedByNewLeader(run: Backend): Promise<void> {
  await run.shows('the second finished removal', ({ removals }) => removals?.length === 2);
  await run.reconnect('arc-0');
  await run.settled(ids(4));
  run.expectRemovals('arc-4 NotRemoved', 'arc-4 Removed');
}
