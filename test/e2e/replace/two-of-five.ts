/** etcd adds no member while another is down, so two broken pods need one command. */
import { expect } from '@jest/globals';

import { ETCD_PORTS } from '../../testbed/etcd-cluster.ts';
import { Guard } from '../disruption/guarded.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { joinExisting, underWrites } from './etcd.ts';
import { Site } from './site.ts';

const broken = ['arc-1', 'arc-3'];
const both = /replace them in turn with\W+(kubectl raft replace [^`\n]+)/;

/** The plan for one of them names the command for both. */
export async function twoOfFive(scene: Scene): Promise<void> {
  const site = await Site.start(scene, { replicas: 5 });
  await underWrites(site, async () => {
    await site.loseNode('arc-1', 'Pending');
    await site.damage('arc-3');
    const plan = await site.admin.until(`${await site.advisedFor('arc-3')} --dry-run`, 1, both);
    await site.replacing(broken, async () => site.admin.replace(String(both.exec(plan)?.[1])));
    await site.expectWhole('arc-3');
  });
}

export async function twoOfFiveInOrder(scene: Scene): Promise<void> {
  const site = await Site.start(scene, { replicas: 5, options: { podManagement: 'orderedReady' } });
  await underWrites(site, async () => {
    await site.damage('arc-1');
    await site.damage('arc-3');
    const command = 'kubectl raft replace arc --pod=arc-3,arc-1';
    await site.replacing(broken, async () => site.admin.replace(command));
    await site.expectWhole('arc-3');
  });
}

/** The command stops before each pod, and names the peer list that this pod needs. */
export async function twoOfFiveWithFixedPeers(scene: Scene): Promise<void> {
  const site = await Site.start(scene, { replicas: 5, options: { etcd: { startup: 'fixedList' } } });
  const { admin } = site;
  const urlOf = (pod: string) => `http://${pod}.arc.${scene.namespace}.svc.cluster.local:${ETCD_PORTS.peer}`;
  await underWrites(site, async () => {
    await joinExisting(site, 'arc-1');
    for (const pod of broken) await site.damage(pod);
    const refusal = await admin.until(`${await site.advisedFor('arc-1')} --yes`, 1, both);
    const command = String(both.exec(refusal)?.[1]);
    await site.replacing(broken, async () => {
      for (const peers of [['arc-0', 'arc-1', 'arc-2', 'arc-4'], ids(5)]) {
        const edit = expect.stringContaining(`to exactly ${peers.join(', ')} in the pod template`);
        expect(await admin.confirm(command)).toEqual({ code: 1, output: edit });
        await new Guard(scene).addFlags(`--initial-cluster=${peers.map((pod) => `${pod}=${urlOf(pod)}`).join()}`);
      }
      return admin.replace(command);
    });
    await site.expectWhole('arc-3');
  });
}
