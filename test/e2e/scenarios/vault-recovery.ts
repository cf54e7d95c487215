/** A majority of the Vault voters loses its volumes. */
import { expect } from '@jest/globals';
import { statSync } from 'node:fs';
import { join } from 'node:path';

import { nameIn } from '../../testbed/vault-cluster.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { DeletionGuard } from '../harness/setup/deletion-guard.ts';
import { everyGuard, expectEveryGuard, installDisruptionGuard } from '../harness/setup/every-guard.ts';
import { Runbook, runAsUser } from '../harness/users/runbook.ts';
import { scenario } from '../harness/scenario.ts';
import type { Scenario } from '../harness/scenario.ts';
import { ids } from '../harness/scene.ts';
import { ScreenUser } from '../harness/users/screen-user.ts';
import { asVault, operatorToken, type VaultStore } from '../harness/stores/vault-store.ts';

const page = 'docs/runbooks/recover-vault.md';
const waitOptions = { timeout: 60_000, interval: 1000 };
const secrets = Array.from({ length: 100 }, (_, number) => `secret/kept-${number}`);

export const recoverVault = recovery(3, 1, false);
export const recoverVaultFromTwo = recovery(5, 2, true);

export const recoverVaultAlone = scenario('recovery: Vault recovers without an operator', async (scene) => {
  const [store, user] = await Promise.all([scene.store(3).then(asVault), ScreenUser.in(scene)]);
  const [target, lost] = [`sts/arc --token-secret=${operatorToken.secret}`, ['arc-1', 'arc-2']];
  await store.leadBy('arc-0');
  for (const path of secrets) await store.at('arc-0').call('POST', path, { value: path });
  await store.stopWriting();

  // The pods return on empty volumes. One that still found an active node would begin to join, and report itself as sealed.
  store.ungraceful();
  for (const pod of lost) store.keptSealed.add(pod);
  await store.scaleTo(1);
  await user.read(target, /no connection to an active node/);
  await runAsUser(scene, 'kubectl delete pvc data-arc-1 data-arc-2');
  await store.scaleTo(3);
  await user.read(target, /Quorum is lost\..* Only arc-0 may still have the data\..* recover from arc-0 /);

  const runbook = new Runbook(
    scene,
    page,
    "raft= statefulset=arc survivors=arc-0 lost='arc-1 arc-2' active=http://arc-0.arc-internal:8200",
  );
  await runbook.follow(1, 2, 3, 4, 5, 6);
  store.keptSealed.clear();
  await runbook.follow(7);
  await store.everyNodeLists(ids(3));
  await user.read(target, /Healthy\./);
  await readFromEach(store, ids(3));
});

function recovery(replicas: number, surviving: number, setNodeId: boolean): Scenario {
  return scenario(`recovery: the runbook restores ${replicas} voters from ${surviving}`, async (scene) => {
    await installDisruptionGuard(scene);
    const healthy = await scene.healthy(replicas, everyGuard, { vault: { setNodeId } });
    const [store, { raft }] = [asVault(healthy.store), healthy];
    const [survivors, lost] = [ids(surviving), ids(replicas).slice(surviving)];
    await raft.conditionIs('DisruptionGuarded', { status: 'True' });
    const deletionGuard = await new DeletionGuard(scene).enforced();
    // The leader has every acknowledged write, so none may be lost.
    await store.leadBy('arc-0');
    for (const path of secrets) await store.at('arc-0').call('POST', path, { value: path });
    await store.stopWriting();

    store.ungraceful();
    await store.scaleTo(surviving);
    await raft.conditionIs('QuorumHealthy', { reason: 'QuorumLost', message: /still have their data, so run/ });
    const pvcs = `pvc ${lost.map((pod) => `data-${pod}`).join(' ')}`;
    expectSafe(await deletionGuard.refusalsOf(`delete ${pvcs} --dry-run=server`)).toHaveLength(lost.length);
    await deletionGuard.deleteAnyway(pvcs);
    await raft.conditionIs('QuorumHealthy', { reason: 'QuorumLost', message: /^(?!.*kubectl scale).*Only a minority/ });

    // The store unseals every pod that starts, as the key holders do. The empty ones must join first.
    for (const pod of lost) store.keptSealed.add(pod);
    await expectEveryGuard(scene, raft, 'arc-0');
    const settings = `raft=arc statefulset=arc replicas=${replicas} survivors='${survivors.join(' ')}' lost='${lost.join(' ')}'
active=http://arc-0.arc-internal:8200`;
    const runbook = new Runbook(scene, page, settings);
    await followWithFailures(runbook);
    store.keptSealed.clear();
    await runbook.follow(7);
    await store.everyNodeLists(ids(replicas));
    await raft.becomes('all voters live', ({ voters, liveVoters }) => voters === replicas && liveVoters === replicas);
    await expectEveryGuard(scene, raft, 'arc-0');

    await healthy.operator.stop();
    await readFromEach(store, ids(replicas));
    console.log(`Vault: ${secrets.length} secrets written, all read back from each of ${replicas} members`);
  });
}

/** Steps 1 to 6. The backup fails once, and is kept when the user repeats that step. */
async function followWithFailures(runbook: Runbook): Promise<void> {
  const backedUpAt = () => statSync(join(runbook.directory, 'backup/arc-0.tar.gz')).mtimeMs;
  await runbook.follow(1);
  await runbook.failAt(2, 'tar');
  await runbook.expectRefused(3);
  await runbook.follow(2);
  const first = backedUpAt();
  await runbook.goBackTo(2);
  await runbook.follow(2, 3, 4, 5, 6);
  expect(backedUpAt()).toBe(first);
}

/** A standby forwards reads. So each active node is read, steps down and is removed, until every member has been active. */
async function readFromEach(store: VaultStore, members: readonly string[]): Promise<void> {
  for (let left = members; left.length > 0;) {
    const anchor = store.at(String(left[0]));
    const active = await waitUntil('an active node', waitOptions, () => anchor.leader());
    const node = store.at(active);
    const read = secrets.map(async (path) => (await node.call<{ data: { value: string } }>('GET', path)).data.value);
    expect(await Promise.all(read)).toEqual(secrets);
    left = left.filter((pod) => pod !== active);
    if (left.length === 0) return;
    const other = store.at(String(left[0]));
    await waitUntil(`the removal of ${active}`, waitOptions, async () => {
      const server = (await other.servers()).find(({ address }) => nameIn(address) === active);
      if (server?.leader === true) await node.call('POST', 'sys/step-down');
      else if (server) await other.call('POST', 'sys/storage/raft/remove-peer', { server_id: server.node_id });
      return server === undefined;
    });
  }
}
