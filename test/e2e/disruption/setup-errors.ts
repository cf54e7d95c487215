import { expect } from '@jest/globals';

import { ETCD_PORTS } from '../../testbed/etcd-cluster.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { ids } from '../harness/scene.ts';
import { evictions, guarded } from './guarded.ts';

export const foreignBudget = guarded(
  'another PodDisruptionBudget is created before the operator’s, and after it',
  async (scene, guard) => {
    const store = await scene.store(3);
    const selector = await guard.kubectl('get', 'statefulset/arc', '-o=jsonpath={.spec.selector}');
    const metadata = { name: 'chart', namespace: scene.namespace };
    const spec = { selector: JSON.parse(selector) as unknown, minAvailable: '51%' };
    const addForeign = () =>
      scene.suite.bed.kube.apply([{ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec }]);
    const conflict = {
      status: 'False',
      reason: 'BudgetConflict',
      message: /chart already selects.*pdb\.create/,
    } as const;
    await addForeign();
    await scene.operator();
    // No member can be read on the peer port.
    const raft = await scene.raftCluster({ ...evictions, admin: { port: ETCD_PORTS.peer } });
    await raft.conditionIs('DisruptionGuarded', { ...conflict, message: /Keep it: the operator cannot take over/ });
    await raft.apply(evictions);
    await raft.settledAs({ voters: ids(3) }, store);
    await raft.conditionIs('DisruptionGuarded', conflict);
    await guard.budgetsAre('chart');

    await guard.kubectl('delete', 'pdb/chart');
    await guard.needs(2, ids(3));
    await raft.conditionIs('DisruptionGuarded', { status: 'True', reason: 'EvictionsAllowed' });

    await addForeign();
    await raft.conditionIs('DisruptionGuarded', { ...conflict, message: /chart also selects.*pdb\.create/ });
    await guard.budgetsAre('chart', 'raftcluster-arc');
    await expectSafe(guard.evict('arc-2')).rejects.toMatchObject({ status: 500 });
    await guard.kubectl('delete', 'pdb/chart');
    await guard.evict('arc-2');
    expect(guard.writes.filter(({ name }) => name === 'chart')).toEqual([]);
  },
);

export const notPermitted = guarded('the permission is missing, and then granted', async (scene, guard) => {
  const { suite, namespace } = scene;
  const permit = (role: string) =>
    guard.kubectl('create', 'rolebinding', role, `--clusterrole=${role}`, `--serviceaccount=${namespace}:limited`);
  await guard.kubectl('create', 'serviceaccount', 'limited');
  await permit('raftcluster-operator');
  const store = await scene.store(4);
  await store.leadBy('arc-0');
  const operator = await scene.operator({ kubeconfig: await suite.bed.operatorKubeconfig(namespace, 'limited') });
  const raft = await scene.raftCluster(evictions);
  await raft.conditionIs('DisruptionGuarded', {
    status: 'False',
    reason: 'BudgetUnavailable',
    message: /apply config\/rbac-disruption/,
  });
  await operator.readyzIs(200, /ok/);

  // Dead voters are still removed.
  await raft.settledAs({ voters: ids(4) }, store);
  store.ungraceful();
  await store.scaleTo(3);
  await raft.settledAs({ voters: ids(3) }, store);
  scene.expectDeletes([{ member: 'arc-3' }]);

  await permit('raftcluster-operator-disruption');
  await guard.needs(2, ids(3));
});
