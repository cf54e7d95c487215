import { expect, test } from '@jest/globals';

import { clustersIn } from '../../../src/controller/budgets/budget-scope.ts';
import type { BudgetScope } from '../../../src/controller/budgets/budget-scope.ts';
import { guard, guarded } from '../execute/guarded-world.ts';
import { namespace, pod, raftCluster } from '../fakes/objects.ts';

const budget = (name: string, ...pods: string[]): BudgetScope => ({ namespace, budget: { name, pods } });

test.each<[string, BudgetScope, string[]]>([
  ['everything', {}, ['arc', 'etcd']],
  ['a namespace', { namespace }, ['arc', 'etcd']],
  ['another namespace', { namespace: 'other' }, []],
  ['an owner', { namespace, uid: 'uid-etcd' }, ['etcd']],
  ['a budget on its own pods', budget('raftcluster-arc', 'arc-0'), ['arc']],
  ['a budget whose pods are gone', budget('raftcluster-etcd', 'gone-0'), ['etcd']],
  ['a budget on the pods of another', budget('raftcluster-arc', 'arc-0', 'etcd-0'), ['arc', 'etcd']],
])('a change of %s selects the guarded RaftClusters that it affects', async (_, scope, names) => {
  const world = await guarded();
  world.apply(raftCluster({ name: 'etcd', spec: { ...guard, members: [{ statefulSet: 'etcd' }] } }));
  world.apply(pod('etcd-0', { set: 'etcd' }));
  world.apply(raftCluster({ name: 'unguarded', spec: { members: [{ statefulSet: 'etcd' }] } }));
  expect(clustersIn(scope, world.caches).map(({ name }) => name)).toEqual(names);
});
