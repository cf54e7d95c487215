import { expect } from '@jest/globals';

import { arcChart } from '../../testbed/arc-chart.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import type { Scene } from '../harness/scene.ts';
import { Store } from '../harness/stores/store.ts';
import type { Admin } from './admin.ts';

const restart = 'kubectl raft restart sts/arc-writer sts/arc-reader sts/arc-compactor --yes --timeout=2m';
const voters = ['arc-reader-0', 'arc-reader-1', 'arc-writer-0'];
const token = 'bootstrap-token-of-the-chart-test';

/** Up to 26.09.1: the writer is the only seed, the readers vote, and the compactor never joins. */
export async function arcFromChart(scene: Scene, admin: Admin): Promise<void> {
  const { suite, namespace } = scene;
  await scene.token('auth', token);
  const shape = { writers: 1, readers: 2, compactor: true, generation: 'A' } as const;
  await suite.bed.kube.apply(arcChart({ namespace, name: 'arc', tokenSecret: 'auth', ...shape }));
  const storeOf = (role: string) => new Store(suite, namespace, { name: `arc-${role}`, token });
  const [writer, readers] = [storeOf('writer'), storeOf('reader')];
  await Promise.all([writer.allReady(1), readers.allReady(2), storeOf('compactor').allReady(1)]);
  await readers.everyNodeLists(voters);
  await writer.leadBy('arc-reader-0');

  const refused = await admin.run(restart);
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('arc-writer-0 is its own only seed') });
  expectSafe(admin.evicted).toEqual([]);
  expect(refused.stderr).toMatch(/kubectl raft restart .*--pod=arc-reader-0/);
  // Either of the other two voters may win each election.
  for (let leader = 'arc-reader-0'; leader !== 'arc-writer-0'; leader = await writer.leader()) {
    const advice = /kubectl raft restart .*--pod=[\w-]+/.exec((await admin.run(restart)).stderr)?.[0];
    await admin.expect(`${advice} --yes`, 0, 'Done.');
  }
  const earlier = admin.evicted.length;
  await writer.everyNodeLists(voters);

  await admin.expect(restart, 0, /Warning: not a member.*arc-compactor-0[^]*Done\..*member: arc-compactor-0/);
  expectSafe(admin.evicted.slice(earlier).map(String).toSorted()).toEqual(['arc-compactor-0', ...voters]);
  await readers.everyNodeLists(voters);
}
