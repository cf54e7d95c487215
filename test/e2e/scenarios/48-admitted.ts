import { onDisks } from '../harness/on-disks.ts';
import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import { toSize } from './47-vote-first.ts';

/** The whole way by the operator: the old vote goes on proof, and the new member gets a place, and then its vote. */
export const lostDiskAdmitted = scenario(
  '48j: desired pods lose their volumes, and the operator adds them as learners',
  async (scene) => {
    await scene.suite.permit('rbac-scaling');
    const tell: Parameters<typeof onDisks>[2] = async ({ store, raft, loseDisks, whole }) => {
      raft.changedByOthers();
      await toSize(scene, 3);
      const leader = await store.leader();
      const other = ids(3).findLast((name) => name !== leader) ?? '';
      for (const pod of [other, leader]) {
        await loseDisks(pod);
        await whole();
      }
      scene.expectDeletes([other, leader].map((member) => ({ member, status: 200 })));
    };
    const spec = { scaling: { addMembers: true } };
    await onDisks(scene, 3, tell, { spec, options: { etcd: { addsItself: false } } });
  },
);
