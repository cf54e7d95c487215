import { ids, pods, type Script } from './script.ts';

export const inRangePods: Script = {
  id: '4',
  title: 'desired pods crash, are evicted and are force-deleted',
  setup: { sets: pods(5), leader: 'arc-0' },
  async steps(run) {
    // Two pods stay down for longer than the removal delay: one crashed, and one was evicted and does not start again.
    run.ungraceful();
    await run.stayDown('arc-4');
    run.hold('arc-3');
    await run.evict('arc-3');
    await run.shows('three live voters', ({ liveVoters }) => liveVoters === 3);
    run.phase('two pods are down');
    await run.manyPolls();
    await run.verdict('arc-3', 'Keep', 'InRange');
    await run.verdict('arc-4', 'Keep', 'InRange');
    await run.snapshot('two desired pods are down');
    run.phase('they restart');
    run.release('arc-3');
    run.release('arc-4');
    await run.settled(ids(5));

    run.phase('a pod crashes');
    await run.crashRepeatedly('arc-1');
    run.phase('a pod is force-deleted');
    await run.forceDelete('arc-2');
    await run.settled(ids(5));
    await run.polls();

    const members = run.history().flatMap((status) => status.members ?? []);
    const verdicts = new Set(members.map(({ verdict, reason }) => `${verdict} ${reason}`));
    // With real etcd, crashes in quick succession can look like a lost disk.
    if (!run.isSimulated) verdicts.delete('Keep MayHaveLostDisk');
    run.expect([...verdicts].join() === 'Keep InRange', `the verdicts were ${[...verdicts].join(', ')}`);
    run.expectDeletes();
    run.expectRemovals();
  },
};

export const rollingRestart: Script = {
  id: '5',
  title: 'a rolling restart replaces every pod',
  setup: { sets: pods(3) },
  async steps(run) {
    await run.restartAll();
    await run.settled(ids(3));
    await run.polls();
    run.expectDeletes();
    run.expectRemovals();
    await run.snapshot('restarted');
  },
};
