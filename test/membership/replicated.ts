import type { CopyDifference, UncomparedGroup } from '../../src/membership/model/copies.ts';
import type { HeldReplicas, HiddenGroups, ReplicaGroup } from '../../src/membership/model/evidence.ts';
import { cluster } from './cluster.ts';
import type { Cluster } from './cluster.ts';

const pods = (...ordinals: readonly number[]) => ordinals.map((ordinal) => `arc-${ordinal}`);

/** A stream on the members with these ordinals. Every member has room for it. */
export function stream(name: string, ordinals: readonly number[], more: Partial<ReplicaGroup> = {}): ReplicaGroup {
  const members = pods(...ordinals);
  const [receivers, footprint] = [pods(0, 1, 2, 3, 4), { storage: 'file', bytes: 1 } as const];
  return { name, replicas: members.length, members, assigned: members, receivers, footprint, ...more };
}

/** A stream whose replica on arc-4 is moving to arc-2. */
export const moving = (name: string, more: Partial<ReplicaGroup> = {}) =>
  stream(name, [0, 1, 4, 2], { replicas: 3, assigned: pods(0, 1, 2), ...more });

/** The members with the ordinals in `short` have 71 messages of the group, and those in `fuller` 100. */
export function difference(group: string, short: readonly number[], fuller: readonly number[]): CopyDifference {
  const messages = new Map(pods(...short, ...fuller).map((id, index) => [id, index < short.length ? 71 : 100]));
  const isDamaged = short.length === 1 && fuller.length > 1;
  return { group, short: pods(...short), fuller: pods(...fuller), messages, ...(isDamaged && { isDamaged }) };
}

/** The group with a command that moves it off any member. */
export function movable(group: ReplicaGroup): ReplicaGroup {
  return {
    ...group,
    moveCommand: (member) => ({ command: { kind: 'EvacuateStream', values: [group.name, member] }, user: 'its owner' }),
  };
}

/** The command line of `movable` for arc-4. */
export function moveOf(name: string): string {
  return `nats request '$JS.API.STREAM.PEER.EVACUATE.${name}' '{"peer":"arc-4"}'`;
}

/** Gives the store replica groups. Every member is current and holds no replica. */
export function replicated(world: Cluster): Cluster {
  const traits = { data: { kind: 'replicas', noun: 'stream' }, rejoinDelay: 300_000, leavesRecords: false } as const;
  world.environment = { ...world.environment, traits: { ...world.environment.traits, ...traits } };
  for (let ordinal = 0; ordinal < 7; ordinal++) reports(world, ordinal, {});
  return world;
}

export function reports(world: Cluster, ordinal: number, replicas: Partial<HeldReplicas>): Cluster {
  const version = replicas.canEvacuate === false ? '2.14.10' : '2.15.3';
  return world.responds(`arc-${ordinal}`, {
    version,
    replicas: { count: 0, isCurrent: true, canEvacuate: true, ...replicas },
  });
}

interface Listing {
  readonly hidden?: readonly string[] | Extract<HiddenGroups, { kind: 'unknown' }>;
  /** Ordinals of running members that did not list their streams. */
  readonly silent?: readonly number[];
  /** The limit of each kind of storage in bytes, by ordinal. Default: 100. */
  readonly limits?: Readonly<Record<number, number>>;
  /** Bytes that every member uses for none of the streams. */
  readonly unaccounted?: number;
  readonly omitsConsumers?: boolean;
  readonly differences?: readonly CopyDifference[];
  readonly uncompared?: readonly UncomparedGroup[];
}

/** Makes every member that has a pod list these streams. */
export function listing(world: Cluster, groups: readonly ReplicaGroup[], options: Listing = {}) {
  const { hidden = [], silent = [], limits = {}, unaccounted = 0, ...rest } = options;
  const { pods: known } = world.observe();
  const reporters = [...known]
    .flatMap(([name, pod]) => (pod === 'absent' || pods(...silent).includes(name) ? [] : name))
    .map((name) => world.id(name));
  const listed = 'kind' in hidden ? hidden : ({ kind: 'known', names: hidden } as const);
  const ids = (names: readonly string[]) => names.map((name) => world.id(name));
  const byId = groups.map((group) => {
    const { members, assigned, receivers } = group;
    return { ...group, members: ids(members), assigned: ids(assigned), receivers: ids(receivers) };
  });
  const capacities = new Map(
    reporters.map((id) => {
      const limit = Object.entries(limits).find(([ordinal]) => world.id(`arc-${ordinal}`) === id)?.[1] ?? 100;
      const capacity = (setting: string) => ({ limit, setting, unaccounted });
      return [id, { file: capacity('max_file_store'), memory: capacity('max_memory_store') }];
    }),
  );
  return world.facts({
    replicaPlacement: { kind: 'known', reporters, capacities, groups: byId, hidden: listed, ...rest },
  });
}

export const unlisted = { kind: 'unknown', cause: 'no user can list account APP', isUnauthorized: true } as const;

/** Five voters, of which the first `replicas` have a pod. */
export function natsCluster(replicas: number): Cluster {
  const world = cluster().set('arc', { replicas, statusReplicas: replicas }).voters(5);
  return replicated(world.spec({ store: { type: 'Nats' }, admin: { passwordSecretRef: { name: 'system' } } }));
}

/** The executor has just sent a request to evacuate this member. */
export function requested(world: Cluster, member = 'arc-4', failure?: string): Cluster {
  const lastEvacuation = { member, at: world.now().monotonic, ...(failure !== undefined && { failure }) };
  world.memory = { ...world.memory, lastEvacuation };
  return world;
}

/** `True DataAtRisk: …`, from the last reconcile. */
export function conditionOf({ status }: Cluster, type: string): string | undefined {
  const found = status.conditions?.find((condition) => condition.type === type);
  return found && `${found.status} ${found.reason}: ${found.message}`;
}
