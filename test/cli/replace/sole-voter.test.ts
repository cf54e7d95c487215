import { expect, test } from '@jest/globals';

import { pause, World } from './world/world.ts';

test.each([
  [2, 'db-1'],
  [3, 'db-1,db-2'],
  [5, 'db-1,db-2,db-3,db-4'],
])('beside the only voter of %i pods, %s are replaced only with --others-have-data', async (replicas, pods) => {
  const world = World.of({ replicas });
  const { cluster } = world.state;
  cluster.members = cluster.members.slice(0, 1);
  for (const pod of pods.split(',')) world.etcd.stop(pod);
  world.pass(pause);
  const refused = await world.replace(pods, { yes: true, acceptDataLoss: true });
  expect(refused).toMatchObject({ verdict: 'unknown', err: expect.stringContaining('--others-have-data') });
  expect(world.writes).toEqual([]);
  expect(await world.replace(pods, { yes: true, othersHaveData: true })).toMatchObject({ verdict: 'healthy', err: '' });
  expect(world.state).toMatchObject({ newVolumes: pods.split(','), violations: [] });
});
