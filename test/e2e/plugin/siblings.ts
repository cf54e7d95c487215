import { expect } from '@jest/globals';

import { etcdCluster } from '../../testbed/etcd-cluster.ts';
import { etcdVersion } from '../harness/run/etcd-version.ts';
import type { User } from './user.ts';

/** One etcd with a StatefulSet for each zone. Only the RaftCluster shows that they belong together. */
export async function oneStoreInThreeSets(user: User): Promise<void> {
  const { namespace, site, asAdmin } = user;
  const names = ['etcd-a', 'etcd-b', 'etcd-c'];
  for (const name of names) {
    await user.apply(etcdCluster({ namespace, name, replicas: 1, seedSet: 'etcd-a', version: etcdVersion }));
    await user.ready(name, 1);
  }
  await site.operator();
  const spec = { store: { type: 'Etcd' }, members: names.map((statefulSet) => ({ statefulSet })) };
  await user.apply([{ apiVersion: 'raftcluster.dev/v1alpha1', kind: 'RaftCluster', metadata: { name: 'etcd' }, spec }]);
  const scan = await user.until('kubectl raft scan', /^NAME .*\netcd-a +etcd +3 +3 +0 +1 +Healthy\..*\n$/, asAdmin);
  expect(scan.code).toBe(0);
  await user.until(
    'kubectl raft status -A',
    new RegExp(`^${namespace} +etcd +etcd +3 +3 +0 +1 +Healthy`, 'm'),
    asAdmin,
  );

  await site.bed.agent.killAndStayDown(`${namespace}/etcd-c-0`);
  const cause = /etcd-c-0: .*Container etcd is crash-looping: it exited with code 137/;
  for (const command of ['status sts/etcd-b', 'status etcd', 'check'])
    expect((await user.until(`kubectl raft ${command}`, cause, asAdmin)).code).toBe(1);
}
