import { expect } from '@jest/globals';

import { examplesOf, isShown } from '../../documents/transcript.ts';
import type { NodeAgent } from '../../testbed/node-agent/agent.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { placeEtcd } from './placed-etcd.ts';
import type { User } from './user.ts';

const nodes = ['node-a', 'node-b', 'node-c'];
/** The version of etcd and the leader depend on the run. */
const varying = /\b3\.\d+\.\d+\b|\b(leader|follower)(?= +Running)/g;

/** Runs the examples of the plugin's guide in order, on real etcd. Two of its pods crash before the last one. */
export async function guideExamples(user: User): Promise<void> {
  const { namespace, site } = user;
  const agents: NodeAgent[] = [];
  for (const name of nodes) agents.push(await site.bed.addNode(name));
  for (const agent of agents) agent.ungraceful(namespace);
  await Promise.all([placeEtcd(user, 'etcd', nodes), site.operator()]);
  const examples = examplesOf('docs/guides/kubectl-plugin.md');
  expect(examples.length).toBeGreaterThan(1);

  for (const [index, { command, shown }] of examples.entries()) {
    if (index === examples.length - 1) {
      await user.until('kubectl raft status etcd', 'Healthy.');
      for (const ordinal of [1, 2]) await agents[ordinal]?.killAndStayDown(`${namespace}/etcd-${ordinal}`);
    }
    let printed = '';
    await waitUntil(`the guide's output of \`${command}\``, { timeout: 60_000, interval: 1500 }, async () => {
      printed = (await user.run(`{ ${command}; } 2>&1`, { ...user.asAdmin, COLUMNS: '80' })).stdout;
      return isShown(shown, printed, varying);
    }).catch((cause: unknown) => {
      throw new Error(`last output:\n${printed}`, { cause });
    });
  }
}
