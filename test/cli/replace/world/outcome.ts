import { allowDeletionKey } from '../../../../src/api/deletion-guard.ts';
import { podNames } from './state.ts';
import type { World } from './world.ts';

/** What must not be true at any time, whatever has failed. */
export function harmIn({ state }: World, pods: string): readonly string[] {
  const { cluster, disks, objects, newVolumes, setup, violations } = state;
  const claimed = Object.values(objects['persistentvolumeclaims'] ?? {})
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
    .map(({ spec }) => disks[String(spec['volumeName'])]);
  const usable = claimed.filter((disk) => cluster.members.some(({ id }) => id === disk?.member) && !disk?.isDamaged);
  const ofPod = (pod: string, ordinal: number) => [
    newVolumes.filter((each) => each === pod).length > Number(pods.includes(pod)) && `${pod} got too many volumes`,
    pods.includes(pod) && disks[`pv-${pod}`]?.member !== 10 + ordinal && `the old data of ${pod} is gone`,
  ];
  return [
    ...violations,
    usable.every((disk) => Number(disk?.writes) < cluster.acknowledged) && 'no member has every acknowledged write',
    ...podNames(setup).flatMap(ofPod),
  ].filter((harm) => harm !== false);
}

/** The finalizers, overrides and Leases of the plugin. */
export function leftoversIn({ state: { objects } }: World): readonly string[] {
  const marked = [objects['pods'], objects['persistentvolumeclaims']].flatMap((each) => Object.values(each ?? {}));
  return [
    ...marked.flatMap(({ metadata: { name, finalizers = [], annotations = {}, deletionTimestamp } }) => [
      ...finalizers.map(() => `finalizer on ${name}`),
      ...(allowDeletionKey in annotations && deletionTimestamp === undefined ? [`override on ${name}`] : []),
    ]),
    ...Object.values(objects['leases'] ?? {}).map(({ spec }) => ('holderIdentity' in spec ? 'held Lease' : 'Lease')),
  ];
}

/** Empty if these pods, and no others, have a new volume, all pods are live voters, and nothing is left over. */
export function faultsAfterSuccess(world: World, pods: string): readonly string[] {
  const { setup, newVolumes } = world.state;
  const live = new Set(world.etcd.liveVoters.map(({ pod }) => pod));
  return [
    ...harmIn(world, pods),
    ...leftoversIn(world),
    ...podNames(setup).flatMap((pod) => (live.has(pod) ? [] : `${pod} is not a live voter`)),
    ...pods.split(',').flatMap((pod) => (newVolumes.includes(pod) ? [] : `${pod} has its old volume`)),
  ];
}
