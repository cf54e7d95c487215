/** A scene on Vault unseals every pod that starts, and ends by reading every secret back. */
import { expect } from '@jest/globals';

import type { Scene } from '../harness/scene.ts';
import { Site } from './site.ts';

/** Only the active node serves reads, so the new member has to lead when the secrets are read. */
async function expectServing(site: Site, pod: string): Promise<void> {
  await site.expectWhole(pod);
  await site.store.leadBy(pod);
}

export async function vaultDamagedFirstPod(scene: Scene): Promise<void> {
  const site = await Site.start(scene);
  await site.damage('arc-0');
  await site.replace('arc-0');
  await expectServing(site, 'arc-0');
}

export async function vaultLeaderMoves(scene: Scene): Promise<void> {
  const site = await Site.start(scene, { options: { vault: { setNodeId: true } } });
  await site.changeStorageClass();
  const leader = await site.store.leader();
  await site.replace(leader);
  expect(await site.storageClassOf(leader)).toBe('fast');
  await expectServing(site, leader);
}

export async function vaultOnDeadNode(scene: Scene): Promise<void> {
  const site = await Site.start(scene, { options: { vault: { setNodeId: true } } });
  await site.loseNode('arc-1', 'Terminating');
  await site.replace('arc-1');
  await expectServing(site, 'arc-1');
}
