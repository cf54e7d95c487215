import { expect } from '@jest/globals';

import { blocksOf } from '../../documents/pages.ts';
import { followPage } from '../harness/users/follow-page.ts';
import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';

const page = 'docs/guides/scaling.md';
const leaving = new Set(['arc-4', 'arc-3']);

/**
 * Scales down with the guide's commands, and up with its autoscaler. Only the autoscaler's bounds act, because there
 * are no metrics.
 */
export const planned = scenario('47: kubectl scale and an autoscaler scale the RaftCluster', async (scene) => {
  const { store, raft } = await scene.healthy(5);
  const { suite, namespace } = scene;
  const follow = async (section: string) =>
    followPage(suite.bed, page, section, (script) => script.replaceAll('-n store', `-n ${namespace}`));
  await suite.permit('rbac-scaling');
  scene.onlyPlannedSteps();
  raft.changedByOthers();
  store.ungraceful();

  await follow('Enable planned scaling');
  await follow('Follow progress');
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  // Liveness is unknown during an election. Stores that remove a member before its pod stops never have a dead voter.
  const missing = raft.history.map(({ object: { status } }) =>
    (status?.leader === undefined ? [] : (status.members ?? [])).filter(({ id, live }) => !live && leaving.has(id)),
  );
  expect(Math.max(...missing.map(({ length }) => length))).toBe(scene.capabilities.removesLiveMembers ? 0 : 1);
  scene.expectDeletes([
    { member: 'arc-4', status: 200 },
    { member: 'arc-3', status: 200 },
  ]);
  await scene.show('the desired replicas are reached');

  const autoscaler = blocksOf(page).find(({ text }) => text.includes('kind: HorizontalPodAutoscaler'))?.text ?? '';
  expect(autoscaler).toContain('minReplicas: 3');
  const input = autoscaler
    .replace('namespace: store', `namespace: ${namespace}`)
    .replace('minReplicas: 3', 'minReplicas: 4');
  await suite.kubectl(['apply', '-f', '-'], { input });
  if (!scene.capabilities.rejoins) {
    await raft.conditionIs('Stalled', { reason: 'ScalingBlocked', message: /kubectl delete pvc data-arc-3/ });
    await suite.kubectl(['delete', 'pvc', 'data-arc-3', '-n', namespace]);
  }
  await raft.becomes('a fourth member', ({ scaling, liveVoters }) => scaling?.replicas === 4 && liveVoters === 4);
  await follow('Follow progress');
  await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);

  await suite.kubectl(['delete', 'hpa', 'arc', '-n', namespace]);
  await follow('Disable planned scaling');
  await raft.becomes('no Scaled condition', ({ conditions = [] }) => conditions.every(({ type }) => type !== 'Scaled'));
  raft.expectRemovals(['arc-4 Removed', 'arc-3 Removed']);
});
