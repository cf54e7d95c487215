import { isTerminating } from '../../kubernetes/sets/pod-of-set.ts';
import type { PodObject } from '../../kubernetes/storage/objects-of.ts';
import type { Stream } from '../../nats/stream.ts';
import type { Entry } from '../../store/raft/entry.ts';
import { namespace, type World } from '../../world/world.ts';

/** The data that only this pod holds, and that would go with it and the pods `beside` it. Undefined if there is none. */
export function lastCopyOn(world: World, pod: PodObject, beside: readonly PodObject[] = []): string | undefined {
  const { store, kubernetes, options } = world;
  const mount = kubernetes.volumes.mountOf(pod);
  if (mount?.doom === undefined) return undefined;
  const erased = [pod, ...beside].map((each) => kubernetes.volumes.mountOf(each)).filter((each) => each?.doom);
  const others = lastingStorages(world).filter((storage) => erased.every((each) => each?.storage !== storage));
  const entry = store.disk(mount.storage).entries.findLast((each) => isCommitted(world, each));
  const isLast = entry && !others.some((storage) => store.disk(storage).entry(entry.index) === entry);
  const streams = options.store === 'Nats' ? streamsOnlyOn(world, mount.storage, others) : [];
  const data = [...(isLast ? [`committed entry ${entry.index}`] : []), ...streams];
  return data.length === 0 ? undefined : `it ${mount.doom}, and holds the last copy of ${data.join(', ')}`;
}

/** Every PersistentVolume and emptyDir, except those that are about to go with a terminating pod. */
export function lastingStorages({ kubernetes: { objects, volumes } }: World): readonly string[] {
  const storages = new Set(volumes.storages);
  for (const pod of objects.list('pods', namespace)) {
    const mount = volumes.mountOf(pod);
    if (mount?.doom === undefined) continue;
    if (isTerminating(pod)) storages.delete(mount.storage);
    else storages.add(mount.storage);
  }
  return [...storages];
}

/** By the real cluster. What a stray or twin cluster commits is not the user's data. */
export function isCommitted({ store }: World, entry: Entry): boolean {
  return store.ledger.real?.entries[entry.index - 1] === entry;
}

/** The acknowledged NATS messages that no volume holds. A stream itself notices that only when the emptied server starts. */
export function lostMessages(world: World): number {
  if (world.options.store !== 'Nats') return 0;
  const storages = lastingStorages(world);
  return world.nats.streams.all.reduce(
    (sum, stream) => sum + stream.lost + stream.acknowledged - longestCopy(world, stream, storages),
    0,
  );
}

function longestCopy({ nats }: World, { copies }: Stream, storages: readonly string[]): number {
  const holders = storages.flatMap((storage) => nats.disk(storage).member ?? []);
  return Math.max(0, ...holders.map((holder) => copies.get(holder) ?? 0));
}

function streamsOnlyOn(world: World, storage: string, others: readonly string[]): readonly string[] {
  const { member: server = '' } = world.nats.disk(storage);
  return world.nats.streams.all.flatMap((stream) => {
    const { config, copies, consumers } = stream;
    if ((copies.get(server) ?? 0) > longestCopy(world, stream, others)) return `stream ${config.name}`;
    return [...consumers.values()].includes(server) ? `the consumer of stream ${config.name}` : [];
  });
}
