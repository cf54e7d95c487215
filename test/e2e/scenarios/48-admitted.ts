import { onDisks } from '../harness/setup/on-disks.ts';
import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import { scaleAndWait } from './47-member-first.ts';

/** The operator does everything: it verifies the loss, removes the old member, adds a learner and promotes it. */
export const lostDiskAdmitted = scenario(
  '48j: desired pods lose their volumes, and the operator adds them as learners',
  async (scene) => {
    await scene.suite.permit('rbac-scaling');
    const steps: Parameters<typeof onDisks>[2] = async ({ store, raft, loseDisks, whole }) => {
      raft.changedByOthers();
      await scaleAndWait(scene, 3);
      const leader = await store.leader();
      const other = ids(3).findLast((name) => name !== leader) ?? '';
      for (const pod of [other, leader]) {
        await loseDisks(pod);
        await whole();
      }
      scene.expectDeletes([other, leader].map((member) => ({ member, status: 200 })));
    };
    const spec = { scaling: { addMembers: true } };
    await onDisks(scene, 3, steps, { spec, options: { etcd: { addsItself: false } } });
  },
);
