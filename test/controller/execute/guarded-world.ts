import { KubeError } from '../../../src/kube/kube-error.ts';
import type { KubeErrorCode } from '../../../src/kube/kube-error.ts';
import { jsonField } from '../../../src/kube/kube-object.ts';
import type { Change } from '../../e2e/manifests/manifest.ts';
import type { Call } from '../fakes/fake-kube.ts';
import { raftCluster } from '../fakes/objects.ts';
import { World } from '../fakes/world.ts';

export const budgets = 'poddisruptionbudgets';
export const guard = { disruptionGuard: { evictions: true, rollouts: true } };
export const lifted = { annotations: { 'raftcluster.dev/disruption-guard': 'disabled' } };

/** Five voters with their budget in place. */
export async function guarded(): Promise<World> {
  const world = World.healthy(guard);
  await world.reconcile();
  world.budgets.process();
  await world.reconcile();
  return world;
}

export function edit(world: World, spec: Change, metadata: object = {}): void {
  world.apply(raftCluster({ spec, status: world.status(), metadata: { generation: 2, ...metadata } }));
}

export const budgetOf = (world: World) =>
  world.budgets.all().map(({ budget }) => `${budget.minAvailable} of ${budget.pods.size}`);
export const replicasOf = (world: World) => jsonField(world.kube.peek('statefulsets', 'arc')['spec'], 'replicas');
export const conditionOf = (world: World) =>
  world.status().conditions?.find(({ type }) => type === 'DisruptionGuarded');

/** Runs `effect` before the next `times` calls of this kind. */
export function before(world: World, verb: Call['verb'], resource: string, effect: () => unknown, times = 1): void {
  let left = times;
  world.kube.before = async (call) => {
    if (call.verb === verb && call.resource === resource && left-- > 0) await effect();
  };
}

export const failing =
  (code: KubeErrorCode, message = 'failed') =>
  () => {
    throw new KubeError(code, message);
  };
