import { ids, pods, type Script } from './script.ts';

const lost = { status: 'False', reason: 'QuorumLost' } as const;

export const ungracefulScaleDown: Script = {
  id: '1',
  title: '5→3, and the pods are killed without leaving the cluster',
  setup: { sets: pods(5), leader: 'arc-0' },
  async steps(run) {
    run.ungraceful();
    await run.scale(3);
    await run.verdict('arc-4', 'Waiting', 'Settling');
    await run.condition('Reconciling', { reason: 'Settling', message: /arc-3.*arc-4/ });
    run.expectDeletes();
    await run.condition('MembersInSync', {
      status: 'False',
      reason: 'DeadVoterPending',
      message: /Dead members not yet removed/,
    });

    await run.settled(ids(3));
    run.expectDeletes({ member: 'arc-4', node: 'arc-0', status: 200 }, { member: 'arc-3', node: 'arc-0', status: 200 });
    run.expectRemovals('arc-4 Removed', 'arc-3 Removed');
    await run.snapshot('both removed');
    await run.expectEvents('Healthy', 'Settling', 'RemovingVoter', 'Removed');
  },
};

export const gracefulLeave: Script = {
  id: '2',
  title: '5→3, and the nodes leave the cluster gracefully',
  // A departing leader has no other leader to remove it.
  setup: { sets: pods(5), leader: 'arc-0', graceful: true, simulation: { except: 'Vault' } },
  async steps(run) {
    await run.scale(3);
    await run.settled(ids(3));
    await run.polls();
    run.expectDeletes();
    run.expectRemovals();
    await run.snapshot('the nodes left the cluster');
  },
};

export const leaderGoes: Script = {
  id: '3',
  title: '3→2 deletes the leader’s pod',
  setup: { sets: pods(3), leader: 'arc-2' },
  async steps(run) {
    await run.shows('arc-2 as the leader', ({ leader }) => leader === 'arc-2');
    run.ungraceful();
    await run.scale(2);
    await run.settled(ids(2));
    const leader = await run.leader();
    run.expect(run.status().leader === leader, `the status does not show ${leader} as the leader`);
    run.expectDeletes({ member: 'arc-2', node: leader ?? '', status: 200 });
    run.expectRemovals('arc-2 Removed');
    await run.snapshot('the former leader is removed');
  },
};

export const quorumLost: Script = {
  id: '6',
  title: '3→1 loses quorum, and the command in the status message restores it',
  setup: { sets: pods(3) },
  async steps(run) {
    run.ungraceful();
    await run.scale(1);
    const missing = run.isSimulated ? /Missing: arc-1, arc-2/ : /Missing: arc-[12], arc-[12]/;
    await run.condition('QuorumHealthy', { ...lost, message: missing });
    await run.condition('Ready', lost);
    run.phase('quorum is lost');
    await run.manyPolls();
    run.expectDeletes();
    await run.snapshot('quorum lost');
    await run.onTestBed(async ({ suite, namespace }) => {
      const table = await suite.kubectl(['get', 'raft', 'arc', '-n', namespace]);
      run.expect(/False .*QuorumLost/.test(table), `kubectl does not show the lost quorum: ${table}`);
    });

    run.phase('scaled up');
    const message = run.status().conditions?.find(({ type }) => type === 'QuorumHealthy')?.message ?? '';
    const command = /kubectl scale [^`]*--replicas=3\b/.exec(message)?.[0];
    run.expect(command !== undefined, `no command restores quorum in "${message}"`);
    // A simulated run with injected faults continues after a failed expectation.
    await (command === undefined ? run.scale(3) : run.runScaleCommand(command));
    await run.settled(ids(3));
    await run.polls();
    run.expectDeletes();
    await run.expectEvents('QuorumLost', 'Healthy');
  },
};

export const thereAndBack: Script = {
  id: '7',
  title: '5→3→5 within the removal delay',
  setup: { sets: pods(5) },
  async steps(run) {
    run.ungraceful();
    await run.scale(3);
    await run.verdict('arc-3', 'Waiting', 'Settling');
    await run.verdict('arc-4', 'Waiting', 'Settling');
    const end = Math.min(...(run.status().members ?? []).map(({ removableAt = '9999' }) => Date.parse(removableAt)));
    await run.until('the last 4 s of the delay', () => run.now() >= end - 4_000);
    await run.inSimulation((stage) => stage.until('the last 2 s of the delay', () => run.now() >= end - 2_000));

    run.phase('scaled up');
    await run.scale(5);
    await run.settled(ids(5));
    await run.verdict('arc-4', 'Keep', 'InRange');
    await run.polls();
    run.expectDeletes();
    run.expectRemovals();
    await run.snapshot('all five members are kept');
  },
};

export const survivorDown: Script = {
  id: '9',
  title: '5→3 while one of the three remaining pods is down',
  // With OrderedReady, the StatefulSet controller would wait for that pod before it scales down.
  setup: { sets: [{ name: 'arc', replicas: 5, parallel: true }] },
  async steps(run) {
    await run.onTestBed((scene) => scene.timeOnlyLaterRemovals());
    run.ungraceful();
    await run.stayDown('arc-1');
    await run.scale(3);
    await run.condition('QuorumHealthy', { ...lost, message: /2 of 5 voters respond \(quorum: 3\)/ });
    run.phase('quorum is lost');
    await run.manyPolls();
    await run.verdict('arc-4', 'Blocked', 'QuorumLost');
    await run.snapshot('quorum lost');
    run.expectDeletes();

    run.phase('the pod is back');
    run.release('arc-1');
    await run.settled(ids(3));
    run.expectDeletes({ member: 'arc-4', status: 200 }, { member: 'arc-3', status: 200 });
    run.expectRemovals('arc-4 Removed', 'arc-3 Removed');
  },
};

export const twoSets: Script = {
  id: '12',
  title: 'two StatefulSets share a name prefix and have ordinals above 10',
  setup: {
    sets: [
      { name: 'arc', replicas: 3, start: 9 },
      { name: 'arc-1', replicas: 3, start: 9 },
    ],
    leader: 'arc-9',
  },
  async steps(run) {
    run.ungraceful();
    await run.scale(2, 'arc');
    await run.verdict('arc-11', 'Waiting', 'Settling');
    await run.scale(2, 'arc-1');
    await run.settled(['arc-9', 'arc-10', 'arc-1-9', 'arc-1-10']);
    run.expectDeletes({ member: 'arc-11' }, { member: 'arc-1-11' });

    run.phase('scaled down again');
    await run.scale(1, 'arc-1');
    await run.settled(['arc-9', 'arc-10', 'arc-1-9']);
    run.expectDeletes({ member: 'arc-11' }, { member: 'arc-1-11' }, { member: 'arc-1-10' });
    run.expectRemovals('arc-11 Removed', 'arc-1-11 Removed', 'arc-1-10 Removed');
    await run.snapshot('three of six members remain');
  },
};
