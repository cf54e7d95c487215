import { expect, test } from '@jest/globals';

import { persistentVolumeClaims } from '../../../../src/kube/resource.ts';
import { arc, Harness } from '../harness.ts';

const pod = { ...arc, name: 'arc-0' };
const claim = { ...arc, name: 'data-arc-0' };

async function withPod() {
  const harness = new Harness();
  const { users, objects, volumes } = harness.kubernetes;
  users.createSet({ ...arc, replicas: 1 });
  await harness.pass(5_000);
  const mount = () => objects.list('pods').map((each) => volumes.mountOf(each))[0];
  return { harness, users, volumes, mount };
}

test('a deleted PVC stays Terminating until its pod is gone, and the next pod gets an empty volume', async () => {
  const { harness, users, volumes, mount } = await withPod();
  const storage = mount()?.storage;
  volumes.deleteClaim(pod.namespace, pod.name);
  await harness.pass(60_000);
  const { metadata } = await harness.resultOf(harness.client().get(persistentVolumeClaims, claim));
  expect(metadata.deletionTimestamp).toBeDefined();
  expect(mount()).toMatchObject({ storage, doom: 'has a Terminating PVC' });

  users.deletePod(pod);
  await harness.pass(60_000);
  expect(volumes.storages).not.toContain(storage);
  expect(mount()).toEqual({ storage: volumes.storages[0], doom: undefined });
});

test('a watch shows existing PVCs, their deletion and their replacement', async () => {
  const { harness, users, volumes } = await withPod();
  const { log } = harness.reflect(persistentVolumeClaims);
  await harness.pass(5_000);
  volumes.deleteClaim(pod.namespace, pod.name);
  await harness.pass(5_000);
  expect(log).toEqual(['+data-arc-0', 'synced', '~data-arc-0']);

  users.deletePod(pod);
  await harness.pass(60_000);
  expect(log.slice(3)).toEqual(['-data-arc-0', '+data-arc-0']);
});
