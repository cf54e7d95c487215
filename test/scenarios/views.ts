import { absentee, ids, ledByFirstPod, pods, type Script, shortTimeout } from './script.ts';

export const followerLags: Script = {
  id: '22a',
  title: 'a follower reports a stale configuration during a removal',
  setup: { sets: pods(5), leader: 'arc-0', timed: 'nothing', simulation: { store: 'Arc', spec: shortTimeout } },
  async steps(run) {
    const onLeader = { node: 'arc-0', status: 200 };
    await ledByFirstPod(run);
    await run.setFaults({ view: 'lagging' }, 'arc-1');
    run.ungraceful();
    await run.scale(3);
    // The leader reports the new configuration, but two of four voters are not a quorum, so nothing more is sent.
    const message =
      /^arc-0 claims to be the leader, but only 2 of 4 voters .*\(quorum: 3\). Voters that disagree: arc-1\./;
    await run.condition('QuorumHealthy', { status: 'Unknown', reason: 'ViewsDisagree', message });
    await run.verdict('arc-3', 'Blocked', 'ViewsDisagree', message);
    await run.manyPolls();
    run.expect(run.status().removal?.member === 'arc-4', 'the removal of arc-4 ended without verification');
    await run.snapshot('a follower lags');
    run.expectDeletes({ member: 'arc-4', ...onLeader });

    await run.setFaults({}, 'arc-1');
    await run.settled(ids(3));
    run.expectDeletes({ member: 'arc-4', ...onLeader }, { member: 'arc-3', ...onLeader });
    run.expectRemovals('arc-4 Removed', 'arc-3 Removed');
  },
};

export const removedRunsOn: Script = {
  id: '22c',
  title: 'a removed node keeps running',
  setup: { sets: pods(4), leader: 'arc-0', generation: 'B', simulation: { store: 'Arc' } },
  async steps(run) {
    await ledByFirstPod(run);
    // The node leaves the cluster, but its process and pod keep running.
    await run.inSimulation(({ store }) => void store.node('arc-3').leave());
    await run.onTestBed((_, { store }) => store.node('arc-3').leave());
    await absentee(run, 'arc-3', 'Joining', /the leader does not list it as a member/);
    const message = /^arc-3: The pod has clustering enabled/;
    await run.condition('MembersInSync', { status: 'False', reason: 'MemberMissing', message });
    await run.condition('Ready', { status: 'False', reason: 'MemberMissing', message });
    await run.manyPolls(4);
    run.expectStatus({ voters: 3, liveVoters: 3, leader: 'arc-0' });
    await absentee(run, 'arc-3', 'Joining', /run `kubectl delete pod arc-3 -n \S+`\.$/);
    const warns = run.history().some(({ absentees }) => absentees?.some((each) => each.message.includes('lose data')));
    run.expect(!warns, 'a status warned of data loss, although the PVC stays');
    await run.snapshot('a pod that is not a member');
    run.expectDeletes();

    // In generation B, a node joins only when it starts.
    await run.crash('arc-3');
    await run.settled(ids(4));
    run.expectRemovals();
  },
};

export const notUnderstood: Script = {
  id: '35a',
  title: 'the configuration cannot be parsed, or has an unknown suffrage',
  setup: { sets: pods(4), timed: 'later', simulation: { store: 'Arc' } },
  async steps(run) {
    run.ungraceful();
    await run.scale(3);
    await run.verdict('arc-3', 'Waiting', 'Settling');
    const views = ['bad-configuration', 'unknown-suffrage', 'not-json', 'huge'] as const;
    for (const view of run.isSimulated ? views : views.slice(0, 2)) {
      await run.setFaults({ view });
      await run.condition('QuorumHealthy', { status: 'Unknown', reason: 'StoreAnswerInvalid', message: /arc-0/ });
      await run.manyPolls(4);
      await run.verdict('arc-3', 'Blocked', 'StoreAnswerInvalid');
      run.expectDeletes();
      await run.snapshot(view);
    }
    await run.setFaults({});
    await run.settled(ids(3));
    run.expectDeletes({ member: 'arc-3', status: 200 });
  },
};

export const wrongClock: Script = {
  id: '44',
  title: 'the leader’s clock is 2 minutes ahead, then 2 minutes behind',
  setup: { sets: pods(5), leader: 'arc-0', timed: 'later' },
  async steps(run) {
    await ledByFirstPod(run);
    run.ungraceful();
    await run.setFaults({ clockSkewMs: 120_000 }, 'arc-0');
    await run.scale(4);
    await run.settled(ids(4));
    await run.setFaults({ clockSkewMs: -120_000 }, 'arc-0');
    await run.scale(3);
    await run.settled(ids(3));
    run.expectDeletes({ member: 'arc-4', node: 'arc-0', status: 200 }, { member: 'arc-3', node: 'arc-0', status: 200 });
    run.expectRemovals('arc-4 Removed', 'arc-3 Removed');
    const members = run.history().flatMap((status) => status.members ?? []);
    run.expect(!members.some(({ reason }) => reason === 'StillAlive'), 'a dead voter was reported as StillAlive');
    await run.snapshot('both removed');
  },
};
