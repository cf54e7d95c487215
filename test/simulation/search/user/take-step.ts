import { requestAnnotation } from '../../../../src/api/annotations.ts';
import { identityOf, outdatedPods } from '../../kubernetes/sets/pod-of-set.ts';
import { mergePatch } from '../../kubernetes/storage/merge-patch.ts';
import { flawOf } from '../../kubernetes/workload.ts';
import { cluster, namespace, type World } from '../../world/world.ts';
import { bypass, lift, restartOutdated } from './plugin.ts';
import type { Step } from './remedies.ts';

/** Does as the step says. Returns whether that changed anything. */
export function takeStep(world: World, step: Step): boolean {
  const { objects, volumes } = world.kubernetes;
  const state = (): string => `${objects.revision} ${JSON.stringify(claimOf(step))}`;
  const claimOf = (each: Step) => each.kind === 'delete pvc' && volumes.claimObject(namespace, each.name);
  const before = state();
  perform(world, step);
  return step.kind === 'evict' || state() !== before;
}

function perform(world: World, step: Step): void {
  const { objects, users, volumes, evictions } = world.kubernetes;
  switch (step.kind) {
    case 'scale':
      if (step.resource === 'raftclusters') return users.wantSize(cluster, step.replicas);
      return users.scale(world.set(step.name), step.replicas);
    case 'patch':
      return void objects.change(
        'statefulsets',
        world.set(step.name),
        'user',
        (old) => mergePatch(old, { spec: { updateStrategy: step.updateStrategy } }) as object,
      );
    case 'delete pod':
      return users.deletePod(world.pod(step.name));
    case 'delete pvc':
      return volumes.deleteClaim(namespace, step.name.replace(/^data-/, ''));
    case 'evict':
      return evictions.evict({ ...world.pod(step.name), actor: 'user' });
    case 'wake':
      return users.annotateSet(world.set(step.name), requestAnnotation, String(world.now));
    case 'lift':
      return lift(world);
    case 'bypass':
      return bypass(world);
    case 'reconcile':
      return users.request(cluster, String(world.now));
    case 'restart outdated':
      return restartOutdated(world, step.name);
    case 'revert':
      return undoRollout(world);
    case 'fix':
      return world.options.sets.forEach(({ name }) => users.revertTemplate(world.set(name)));
    case 'add voters':
      return addVoters(world);
    case 'lower spareVoters':
      return users.editCluster(cluster, ({ disruptionGuard, ...spec }) => ({
        ...spec,
        disruptionGuard: disruptionGuard && { ...disruptionGuard, spareVoters: 0 },
      }));
  }
}

/** Returns to the template of an outdated pod, but not to a bad one. */
function undoRollout(world: World): void {
  const { objects, users } = world.kubernetes;
  const outdated = outdatedPods(objects).flatMap((name) => objects.get('pods', namespace, name) ?? []);
  const pod = outdated.find(({ metadata }) => flawOf(metadata) === undefined);
  if (!pod) return;
  const { annotations } = pod.metadata;
  users.editSet(world.set(identityOf(pod)?.set ?? ''), ({ template, ...spec }) => ({
    ...spec,
    template: { ...template, metadata: { labels: template.metadata.labels, ...(annotations && { annotations }) } },
  }));
}

/** Through `spec.replicas`, if that sets the size. */
function addVoters(world: World): void {
  const { objects, users } = world.kubernetes;
  const { replicas, scaling } = world.raftCluster?.spec ?? {};
  const name = world.options.sets[0]?.name ?? '';
  if ((objects.get('statefulsets', namespace, name)?.spec.replicas ?? 3) >= 3) return;
  if (replicas !== undefined && (scaling?.statefulSet ?? name) === name) users.wantSize(cluster, 3);
  else users.scale(world.set(name), 3);
}
