import { bothGuards, Guard } from '../../disruption/guarded.ts';
import { enforced, guard, scaled } from '../../guard/scaling.ts';
import { expectSafe } from '../invariants/unsafe.ts';
import { DeletionGuard, deletionGuarded } from './deletion-guard.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import type { Scene } from '../scene.ts';

export const everyGuard = { ...enforced, ...bothGuards, ...deletionGuarded } as const;

/** Installs the disruption guard. The scale-down guard waits for `expectEveryGuard`, so a scenario can lose quorum first. */
export async function installDisruptionGuard({ suite }: Scene): Promise<void> {
  await suite.crds();
  await suite.permit('rbac-disruption');
}

/** Labels the namespace, and checks that all policies deny requests and that the PDB exists. `pod` is a running voter. */
export async function expectEveryGuard(scene: Scene, raft: RaftCluster, pod: string): Promise<void> {
  raft.changedByOthers();
  await guard(scene);
  expectSafe(await scaled(scene, 0)).toContain('denied request');
  const disruptions = new Guard(scene);
  await disruptions.holds(pod);
  await disruptions.budgetsAre('raftcluster-arc');
  await (await new DeletionGuard(scene).enforced(pod)).expectNoOverride();
}
