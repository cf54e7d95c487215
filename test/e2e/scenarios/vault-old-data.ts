import { expect } from '@jest/globals';

import { VAULT_PORTS } from '../../testbed/vault-cluster.ts';
import type { RaftCluster } from '../harness/raft-cluster.ts';
import { ids, type Scene } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import { asVault, operatorToken, type VaultStore } from '../harness/stores/vault-store.ts';

export const oldData = scenario(
  'redacted and shared addresses: a removed pod returns on its old data',
  async (scene) => {
    const listener = { redact_addresses: true, redact_cluster_name: true, redact_version: true };
    const { store, raft } = await scene.healthy(4, {}, { vault: { listener, apiHost: 'arc-0.arc-internal' } });
    await store.scaleTo(3);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);

    await store.scaleTo(4);
    await replaceVolume(scene, asVault(store), raft, 4);
  },
);

export const oldDataUnderNewLeader = scenario(
  'the active node is removed without step-down, and returns Ready with a join that changes nothing',
  async (scene) => {
    const healthy = await scene.healthy(3);
    const [store, raft] = [asVault(healthy.store), healthy.raft];
    const query = { token: operatorToken.id, paths: ['sys/step-down'] };
    expect(await store.at('arc-0').call('POST', 'sys/capabilities', query)).toMatchObject({
      capabilities: ['deny'],
    });
    await store.leadBy('arc-2');
    await store.scaleTo(2);
    await raft.settledAs({ voters: ids(2), tolerance: 0 }, store);
    // The node that removed a member keeps trying to notify it, until that node restarts.
    const remover = await store.leader();
    const successor = remover === 'arc-0' ? 'arc-1' : 'arc-0';
    await store.seal(remover);
    store.keptSealed.clear();
    await store.leadBy(successor);

    await store.scaleTo(3);
    await store.allReady(3);
    const target = { leader_api_addr: `http://${successor}.arc-internal:${VAULT_PORTS.api}` };
    expect(await store.at('arc-2').call('POST', 'sys/storage/raft/join', target)).toEqual({ joined: true });
    await scene.pollsLater(1);
    expect(raft.status).toMatchObject({ voters: 2, liveVoters: 2 });
    await replaceVolume(scene, store, raft, 3);
    expect(scene.requests.filter(({ path }) => /step-down|join/.test(path))).toEqual([]);
  },
);

/** Runs the commands that the status suggests for the last pod, which then joins as a new member. */
async function replaceVolume(scene: Scene, store: VaultStore, raft: RaftCluster, replicas: number): Promise<void> {
  const pod = `arc-${replicas - 1}`;
  await raft.absenteeIs(pod, 'OldData', new RegExp(`kubectl delete pvc data-${pod}`));
  const [, commands = ''] = /`(kubectl delete pvc [^`]*)`/.exec(raft.status.absentees?.[0]?.message ?? '') ?? [];
  for (const command of commands.split(' && ')) await scene.suite.kubectl(command.split(' ').slice(1));
  await raft.becomes(`${replicas} live voters`, ({ liveVoters }) => liveVoters === replicas);
  await raft.settledAs({ voters: ids(replicas), tolerance: 1 }, store);
  scene.expectDeletes([{ member: pod, status: 200 }]);
}
