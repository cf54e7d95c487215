/** Members that run outside the StatefulSets of the RaftCluster. */
import { expect } from '@jest/globals';

import { joiningByIp, withSecondScene } from '../harness/setup/elsewhere.ts';
import { EtcdUser, messagesIn } from '../harness/users/etcd-user.ts';
import { statusScreens } from '../harness/users/plugin-screen.ts';
import { runAsUser } from '../harness/users/runbook.ts';
import { scenario } from '../harness/scenario.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';

export const outlivesItsPod = scenario('elsewhere: a member with a local name restarts, and stays', (scene) =>
  withElsewhere(scene, async (elsewhere) => {
    const { agent } = scene.suite.bed;
    const [store, screenOf] = await Promise.all([scene.store(3), statusScreens(scene)]);
    const remote = await elsewhere.store(1, joiningByIp(scene, 'arc', 3));
    await store.leadBy('arc-0');
    const raft = await scene.raftCluster();
    const first = await scene.operator();
    scene.skipTimings();
    const expectNotDead = async (...targets: readonly string[]) => {
      for (const screen of await Promise.all(targets.map(screenOf))) {
        expect(screen).toContain('in another cluster');
        expect(screen).not.toMatch(/\bdead\b/);
      }
    };
    const hasOutlived = () =>
      raft.becomes('that arc-3 outlived its pod', ({ members = [] }) =>
        members.some(({ id, outlivedPod, reason }) => id === 'arc-3' && outlivedPod && reason === 'StillAlive'),
      );

    await expectNotDead('sts/arc');
    await hasOutlived();
    await first.kill();
    await agent.killAndStayDown(remote.pod('arc-3'));
    await scene.operator();
    await Promise.all([scene.pollsLater(2), expectNotDead('arc', 'sts/arc')]);
    scene.expectDeletes([]);
    await hasOutlived();

    agent.release(remote.pod('arc-3'));
    await remote.allReady(1);
    expect(await remote.leader()).toMatch(/^arc-/);
    await remote.everyNodeLists(ids(4));

    await agent.killAndStayDown(remote.pod('arc-3'));
    raft.changedByOthers();
    const [command = ''] = /kubectl patch raft .*/.exec(await screenOf('arc')) ?? [];
    expect(command).toContain('decommission');
    await runAsUser(scene, command);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    scene.expectDeletes([{ member: 'arc-3', status: 200 }]);
  }),
);

export const quorumOutside = scenario('elsewhere: 4→3 beside two members with other names', (scene) =>
  withElsewhere(scene, async (elsewhere) => {
    const [store, screenOf] = await Promise.all([scene.store(4), statusScreens(scene)]);
    const remote = await elsewhere.store(1, joiningByIp(scene, 'vm', 0));
    await remote.scaleTo(2);
    await remote.allReady(2);
    await store.leadBy('arc-0');
    const raft = await scene.raftCluster();
    await scene.operator();
    const user = await EtcdUser.withData(scene, store, remote);
    await raft.conditionIs('Ready', { status: 'True', reason: 'Unmanaged' });

    await store.scaleTo(3);
    await raft.conditionIs('Ready', { reason: 'Unmanaged', message: /cannot query vm-0, vm-1.* arc-3 is permanently/ });
    const [command = ''] = /etcdctl member remove \w+/.exec(await screenOf('arc')) ?? [];
    expect(command).not.toBe('');
    expect(messagesIn(raft.status).join()).toContain('etcdctl member remove arc-3');
    await user.run(command, 'status');

    await raft.becomes('a verified quorum of five', ({ voters, liveVoters }) => voters === 5 && liveVoters === 3);
    await raft.conditionIs('Ready', { status: 'True', reason: 'Unmanaged' });
    await store.everyNodeLists([...ids(3), 'vm-0', 'vm-1']);
    await user.expectNoLoss(5);
  }),
);

function withElsewhere({ suite, namespace }: Scene, use: (elsewhere: Scene) => Promise<void>): Promise<void> {
  return withSecondScene(suite, `${namespace}-elsewhere`, use);
}
