import { expect } from '@jest/globals';

import { scenario } from '../harness/scenario.ts';
import { ids } from '../harness/scene.ts';

const retired = ['zone-b-0', 'zone-b-1'];

export const retiredSet = scenario(
  'retired: one of two StatefulSets is deleted, following the status',
  async (scene) => {
    const members = [{ statefulSet: 'arc' }, { statefulSet: 'zone-b' }];
    const store = await scene.store(3);
    const zone = await scene.store(1, { name: 'zone-b', seedSet: 'arc' });
    await zone.scaleTo(2);
    await zone.allReady(2);
    await store.leadBy('arc-0');
    const raft = await scene.raftCluster({ members });
    await scene.operator();
    await raft.settledAs({ voters: [...ids(3), ...retired] }, store, zone);
    scene.skipTimings();
    const row = () => scene.suite.kubectl(['get', 'raft', 'arc', '--no-headers', '-n', scene.namespace]);

    zone.ungraceful();
    await zone.delete('Background');
    const decommission: string[] = [];
    for (const voters of [5, 4]) {
      const { findings = [] } = await raft.shows(
        `TargetMissing with ${voters} voters`,
        (status) =>
          status.voters === voters &&
          status.liveVoters === 3 &&
          status.conditions?.some(({ type, reason }) => type === 'Ready' && reason === 'TargetMissing') === true,
      );
      expect(await row()).toMatch(/^arc +.*False .*TargetMissing/);
      const advised = findings.flatMap(({ steps = [] }) => steps).find(({ kind }) => kind === 'Decommission');
      expect(advised?.values?.toSorted()).toEqual(retired);
      decommission.push(String(advised?.values?.find((id) => !decommission.includes(id))));
      await raft.apply({ members, decommission });
    }

    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expect(await row()).toMatch(/^arc +.*True .*Healthy/);
    expect(decommission.toSorted()).toEqual(retired);
    scene.expectDeletes(decommission.map((member) => ({ member, status: 200 })));
  },
);
