/** A scene on Vault unseals every pod that starts, and ends by reading every secret back. */
import { expect } from '@jest/globals';

import type { Scene } from '../harness/scene.ts';
import type { StoreOptions } from '../harness/stores/store.ts';
import { asVault } from '../harness/stores/vault-store.ts';
import { Site } from './site.ts';

async function start(scene: Scene, vault: StoreOptions['vault'] = {}): Promise<Site> {
  const site = await Site.start(scene, { options: { vault } });
  site.measuresWith(() => {
    const stop = asVault(site.store).measurePause();
    return async () => (await stop()).longest;
  });
  return site;
}

/** Only the active node serves reads, so the new member has to lead when the secrets are read. */
async function expectServing(site: Site, pod: string): Promise<void> {
  await site.expectWhole(pod);
  await site.store.leadBy(pod);
}

export async function vaultDamagedFirstPod(scene: Scene): Promise<void> {
  const site = await start(scene);
  await site.damage('arc-0');
  await site.replace('arc-0', await site.advisedFor('arc-0'));
  await expectServing(site, 'arc-0');
}

export async function vaultLeaderMoves(scene: Scene): Promise<void> {
  const site = await start(scene, { setNodeId: true });
  await site.changeStorageClass();
  const leader = await site.store.leader();
  await site.replace(leader);
  expect(await site.storageClassOf(leader)).toBe('fast');
  await expectServing(site, leader);
}

export async function vaultOnDeadNode(scene: Scene): Promise<void> {
  const site = await start(scene, { setNodeId: true });
  await site.loseNode('arc-1', 'Terminating');
  await site.replace('arc-1');
  await expectServing(site, 'arc-1');
}

export async function vaultStaysSealed(scene: Scene): Promise<void> {
  const site = await start(scene);
  const { keptSealed } = asVault(site.store);
  keptSealed.add('arc-1');
  const command = await site.commandFor('arc-1');
  await site.replacing(['arc-1'], async () => {
    const unsealing =
      /Pod arc-1 has an empty volume, and is not unsealed\..*kubectl exec .*arc-1 .*vault operator unseal/s;
    expect(await site.admin.confirm(command)).toEqual({ code: 1, output: expect.stringMatching(unsealing) });
    keptSealed.delete('arc-1');
    const output = await site.admin.replace(command);
    expect(output).toContain('Done. Replaced, live and caught up: arc-1.');
    expect(output).not.toContain('Deleted PVC');
    return output;
  });
  await expectServing(site, 'arc-1');
}
