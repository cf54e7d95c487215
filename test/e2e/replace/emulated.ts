/** The emulators of Arc, rqlite and OpenBao. Their data is a list of records in the Raft log. */
import { expect } from '@jest/globals';

import { ARCD_PORTS } from '../../testbed/emulated-cluster.ts';
import { requestJson } from '../../testbed/request-json.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { measurePause } from '../harness/traffic/measure-pause.ts';
import { repeated } from '../harness/traffic/repeated.ts';
import type { Scene } from '../harness/scene.ts';
import { Site } from './site.ts';

/** The Arc emulator gets its seeds from a flag, and not from the variable that the chart sets. */
const seedsKnown = ' --script-joins';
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
  const write = async () => {
    const record = `record-${tries++}`;
    await onLeader('PUT', `/records/${record}`);
    acknowledged.push(record);
  };
  const stop = repeated(scene, write);
  site.measuresWith(() => measurePause(scene, write));
  await waitUntil('20 records', waitOptions, () => acknowledged.length >= 20);
  await fault();
  await site.replace(pod, `${await site.commandFor(pod)}${flags}`);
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
    await site.expectRefused('arc-0', /only copy of files.*second cluster.*--accept-data-loss/s, seedsKnown);
  };
  await replaceUnderWrites(site, 'arc-0', fault, `${seedsKnown} --accept-data-loss`);
}

export async function arcReader(scene: Scene): Promise<void> {
  const site = await Site.start(scene);
  await site.replace('arc-reader-1', `${await site.commandFor('arc-reader-1')}${seedsKnown}`);
  await site.expectWhole('arc-0');
}

export async function arcLeader(scene: Scene): Promise<void> {
  const site = await Site.start(scene);
  await site.changeStorageClass();
  await replaceUnderWrites(site, 'arc-1', async () => site.store.leadBy('arc-1'), `${seedsKnown} --accept-data-loss`);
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
  const site = await Site.start(scene);
  await replaceUnderWrites(site, 'arc-0', async () => site.store.leadBy('arc-0'));
}

export async function openBaoOnDeadNode(scene: Scene): Promise<void> {
  const site = await Site.start(scene);
  await replaceUnderWrites(site, 'arc-1', async () => site.loseNode('arc-1', 'Terminating'));
}
