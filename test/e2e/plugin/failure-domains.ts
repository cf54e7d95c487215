import { expect } from '@jest/globals';

import type { RaftClusterStatus } from '../../../src/api/raftcluster.ts';
import { EtcdNode } from '../../testbed/etcd-node.ts';
import type { KubeObject } from '../../testbed/kube-object.ts';
import type { NodeAgent } from '../../testbed/node-agent/agent.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { placeEtcd } from './placed-etcd.ts';
import type { User } from './user.ts';

const zones = { a: 'east', b: 'east', c: 'west' } as const;
const waitOptions = { timeout: 90_000, interval: 250 };

/** Each StatefulSet is named after the nodes of its pods. */
const placements = [
  { name: 'aac', nodes: 0, summary: 'Tolerates 1 pod failure. Losing node a breaks quorum.' },
  { name: 'abc', nodes: 1, summary: 'Tolerates 1 pod failure. Losing zone east breaks quorum.' },
  { name: 'abcab', nodes: 1, summary: 'Tolerates 2 pod failures. Losing zone east breaks quorum.' },
] as const;

/** The operator and the plugin report how many nodes can fail. Then the nodes fail, and writes to real etcd judge. */
export async function failureDomains(user: User): Promise<void> {
  const { namespace } = user;
  const agents = await addNodes(user);
  await Promise.all(placements.map(async ({ name }) => placeEtcd(user, name, Array.from(name))));

  for (const { name, nodes, summary } of placements) {
    await user.initAndApply(`sts/${name}`, name);
    for (const target of [`sts/${name}`, name]) {
      const report = await user.report(target, `Healthy. ${summary}`);
      expect([report.nodeFaultTolerance, report.zoneFaultTolerance]).toEqual([nodes, 0]);
    }
    const { nodeFaultTolerance, zoneFaultTolerance, members = [] } = await statusOf(user, name);
    expect([nodeFaultTolerance, zoneFaultTolerance]).toEqual([nodes, 0]);
    const rows = members.toSorted((a, b) => Number(a.ordinal) - Number(b.ordinal));
    expect(rows.map(({ node }) => node).join('')).toBe(name);
  }
  const { stdout, code } = await user.until('kubectl raft status aac', 'aac-0, aac-1 share node a.');
  expect([code, stdout.includes('ZONE')]).toEqual([0, true]);
  await user.until('kubectl raft scan', /^aac .*Healthy\.\s+Tolerates\s+1\s+pod\s+failure\.\s+Losing\s+node\s+a\s/m);
  await user.until('kubectl raft status sts/abcab --replicas=4', 'Afterwards, losing node a breaks quorum.');

  const survivors = placements.map(({ name }) => {
    const pod = agents.get('c')?.pods.find(({ key }) => key === `${namespace}/${name}-2`);
    return new EtcdNode(pod?.address ?? '');
  });
  for (const [failed, node] of ['', 'a', 'b'].entries()) {
    const agent = agents.get(node);
    for (const { key } of agent?.pods ?? []) await agent?.killAndStayDown(key);
    const expected = placements.map(({ nodes }) => failed <= nodes);
    const judged = survivors.map(async (survivor, index) => acceptsWrites(survivor, expected[index] === true));
    expect({ failed, writes: await Promise.all(judged) }).toEqual({ failed, writes: expected });
  }
}

async function addNodes({ namespace, site: { bed } }: User): Promise<ReadonlyMap<string, NodeAgent>> {
  const agents = new Map<string, NodeAgent>();
  for (const [name, zone] of Object.entries(zones)) {
    const agent = await bed.addNode(name);
    agent.ungraceful(namespace);
    agents.set(name, agent);
    const metadata = { labels: { 'topology.kubernetes.io/zone': zone } };
    await bed.kube.patch({ apiVersion: 'v1', kind: 'Node', name }, { metadata });
  }
  return agents;
}

async function statusOf({ namespace, site }: User, name: string): Promise<RaftClusterStatus> {
  const ref = { apiVersion: 'raftcluster.dev/v1alpha1', kind: 'RaftCluster', namespace, name };
  return (await site.bed.kube.get<KubeObject & { readonly status: RaftClusterStatus }>(ref)).status;
}

/** A write waits longer than an election takes. One that should succeed is also retried, for a busy machine. */
async function acceptsWrites(node: EtcdNode, isExpected: boolean): Promise<boolean> {
  const write = async () => node.call('/v3/kv/put', { key: btoa('key'), value: btoa('value') });
  return (isExpected ? waitUntil('a write', waitOptions, write) : write().catch(write)).then(
    () => true,
    () => false,
  );
}
