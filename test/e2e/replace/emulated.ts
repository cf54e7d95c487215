/** The emulators of Arc, rqlite and OpenBao. Their data is a list of records in the Raft log. */
import { expect } from '@jest/globals';
import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';

import { ARCD_PORTS } from '../../testbed/emulated-cluster.ts';
import { requestJson } from '../../testbed/request-json.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { repeated } from '../harness/repeated.ts';
import type { Scene } from '../harness/scene.ts';
import { Site } from './site.ts';

const waitOptions = { timeout: 60_000, interval: 250 };

/** Replaces the pod after `fault` while a client writes, and then reads every acknowledged record from that pod. */
async function replaceUnderWrites(site: Site, pod: string, fault: () => Promise<unknown>, flags = ''): Promise<void> {
  const { store, scene } = site;
  const onLeader = async (method: 'GET' | 'PUT', path: string) =>
    Promise.any(
      store.running.map(async ({ address }) => requestJson(`http://${address}:${ARCD_PORTS.control}`, method, path)),
    );
  const acknowledged: string[] = [];
  let tries = 0;
  const stop = repeated(scene, async () => {
    const record = `record-${tries++}`;
    await onLeader('PUT', `/records/${record}`);
    acknowledged.push(record);
  });
  await waitUntil('20 records', waitOptions, () => acknowledged.length >= 20);
  await fault();
  await site.replace(pod, `${await site.previewOf(pod)}${flags}`);
  await site.expectWhole(pod);
  await stop();
  await store.leadBy(pod);
  const records = await waitUntil('the records', waitOptions, async () => onLeader('GET', '/records'));
  expect(records).toEqual(expect.arrayContaining(acknowledged));
}

export async function arcFirstWriter(scene: Scene): Promise<void> {
  const site = await Site.start(scene);
  const fault = async () => {
    await site.damage('arc-0');
    await site.expectRefused('arc-0', /only copy of files.*second cluster.*--accept-data-loss/);
  };
  await replaceUnderWrites(site, 'arc-0', fault, ' --accept-data-loss');
}

export async function arcReader(scene: Scene): Promise<void> {
  const site = await Site.start(scene);
  await site.replace('arc-reader-1');
  await site.expectWhole('arc-0');
}

export async function arcLeader(scene: Scene): Promise<void> {
  const site = await Site.start(scene);
  await site.changeStorageClass();
  await replaceUnderWrites(site, 'arc-1', async () => site.store.leadBy('arc-1'), ' --accept-data-loss');
}

export async function rqliteOnDeadNode(scene: Scene): Promise<void> {
  const site = await Site.start(scene);
  await replaceUnderWrites(site, 'arc-1', async () => site.loseNode('arc-1', 'Pending'));
}

export async function rqliteLeaderMoves(scene: Scene): Promise<void> {
  const site = await Site.start(scene);
  await site.changeStorageClass();
  await replaceUnderWrites(site, 'arc-0', async () => site.store.leadBy('arc-0'));
}

export async function openBaoLeader(scene: Scene): Promise<void> {
  const site = await startOpenBao(scene, 'arc-0');
  await replaceUnderWrites(site, 'arc-0', async () => site.store.leadBy('arc-0'));
}

export async function openBaoOnDeadNode(scene: Scene): Promise<void> {
  const site = await startOpenBao(scene, 'arc-1');
  await replaceUnderWrites(site, 'arc-1', async () => site.loseNode('arc-1', 'Terminating'));
}

/** The emulator has no CLI, so its pods get `bao.ts` under that name. */
async function startOpenBao(scene: Scene, removed: string): Promise<Site> {
  const folder = scene.suite.bed.run.folder('bao', scene.namespace);
  const script = `#!/bin/sh\nexec '${process.execPath}' '${join(import.meta.dirname, 'bao.ts')}' "$@"\n`;
  writeFileSync(join(folder, 'bao'), script, { mode: 0o755 });
  const token = 'token of the administrator';
  const variables = { PATH: [folder, process.env['PATH']].join(delimiter), EXPECTED_TOKEN: token };
  scene.removesByHand(removed);
  return Site.start(scene, {
    options: {
      edit: ({ env }) => void env.push(...Object.entries(variables).map(([name, value]) => ({ name, value }))),
    },
    env: { BAO_TOKEN: token },
  });
}
