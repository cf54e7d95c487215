import { expect, test } from '@jest/globals';

import { cluster, namespace } from '../world/world.ts';
import { runSeed } from './run-seed.ts';

test.each([
  ['an etcd member without a leader does not get a token request before every other request', 913_404_315],
  ['a cluster whose StatefulSet was just recreated is not judged at rest', 913_405_277],
  ['a scale-up waits while an evicted voter still responds', -50],
  ['a voter that missed the commit of a removal is no quorum by itself', -393],
  ['a voter stays selected while another one’s eviction is not in the cache yet', -60_186],
  ['a leader that cannot commit is not read without pause while pods keep changing', -70_117],
  ['volumes are not all read again whenever one pod is evicted', -30_168],
  ['two members that are restored from snapshots keep the committed log', -70_227],
  ['a planned step evacuates no server beside a dead one that holds streams', -1_000_005_044],
  ['a server whose streams still serve is not released when the meta group loses quorum', -1_000_007_116],
  ['PVCs are not read without pause while one pod is recreated again and again', -1_000_007_157],
  ['a removal that cannot be verified does not keep a fix from a crash-looping pod', -1_000_007_162],
  ['several operators do not keep releasing and selecting a pod in turn', -1_000_007_258],
  ['the condition names the remedy while Kubernetes recreates a pod endlessly', -1_000_770_009],
  ['the stale status of a budget lets no unready voter be evicted', -100_349],
  ['the stale status of a budget lets no unready voter of a second StatefulSet be evicted', -50_140],
])('%s', async (_, seed) => {
  const { violations } = await runSeed(seed, { hazards: false });
  expect(violations).toEqual([]);
});

test('a voter that was scaled away from a restored quorum is removed once the user has let it be compared', async () => {
  const { end, counts } = await runSeed(4239, { hazards: false });
  expect(counts).toContainEqual(['remedy followed: a voter is started for a comparison', 1]);
  expect(end).toBe('settled');
});

test.each([
  ['a fixed template reaches an unready pod while a voter of another StatefulSet is down', -123],
  ['a stream that went with a deleted PVC is not charged to a later remedy', -1_000_000_098],
  ['no advice erases a pod that would return outdated', -880_091],
  ['a change of spec.decommission does not hide that a member outlives its pod', 1840],
  ['a template that is never Ready does not spread to a pod that is cut off', -1_000_000_031],
  ['a stray that restarts into a later term is not trusted while the leader does not respond', -920_139],
  ['a learner that never started may be removed from a stray cluster', -950_409],
  ['deleting a StatefulSet does not make a scaled-away voter desired', -940_036],
  ['a pod whose eviction no cache shows yet does not join the budget', -116],
  ['a pod without a PVC is not replaced while it runs the only replica of a consumer', -1_000_000_093],
  ['a sign of life restarts the delay although the leader’s followers cannot be read', 4329],
  ['a leader that cannot be verified shows that a member outlives its pod', 4176],
  ['a scale-down of the leader first admits an empty pod that it waits for', 3531],
  ['a closed budget selects a voter that has started a cluster of its own', -842_059],
  ['a Lease that is lost and regained between two reconciles is a break', 577],
  ['an election is a break for a member that was just added', 1528],
  ['an election is a break for a member whose volume was just lost', 588],
  ['so is an election just before that loss is found', 3510],
])('with a hazard: %s', async (_, seed) => {
  const { violations } = await runSeed(seed);
  expect(violations).toEqual([]);
});

test('the suggested commands end a deadlock between a scale-down and a pod without a member', async () => {
  const { violations, world } = await runSeed(1989, { hazards: false });
  const scaled = () => world.status.conditions?.find(({ type }) => type === 'Scaled');
  expect(violations).toEqual([]);
  expect(scaled()?.message).toContain(`kubectl scale statefulset/arc -n ${namespace} --replicas=3`);

  const operator = world.startOperator({ elects: false });
  world.kubernetes.users.scale({ namespace, name: 'arc' }, 3);
  await world.pass(2000);
  world.kubernetes.users.request(cluster, 'again');
  await world.until(() => scaled()?.status === 'True', 3_600_000);
  operator.crash();
  expect(scaled()?.message).toBe('StatefulSet arc has 2 pods, each a live member.');
});
