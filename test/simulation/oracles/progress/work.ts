import { parseDuration } from '../../../../src/api/duration.ts';
import { protectedOrdinals } from '../../../../src/api/spec.ts';
import type { SetObject } from '../../kubernetes/storage/objects-of.ts';
import { namespace, type World } from '../../world/world.ts';

/** Something unfinished in the world. Its description changes only with progress. */
export interface Work {
  readonly kind:
    | 'removal'
    | 'hold'
    | 'pod deletion'
    | 'pod creation'
    | 'join'
    | 'scaling'
    | 'rollout'
    | 'start'
    | 'outage';
  readonly what: string;
}

export interface OpenWork extends Work {
  readonly since: number;
}

/** After such an outage, the deadline of a removal starts again. Milliseconds. */
const longOutage = 300_000;

/** What is unfinished, and since when, in a world with one StatefulSet. It reads nothing that the operator writes. */
export class Backlog {
  readonly #world: World;
  #open: readonly OpenWork[] = [];
  /** The store was up when it was scaled to 0, and has not been up since. */
  #isCold = false;
  #wasUp = false;

  constructor(world: World) {
    this.#world = world;
  }

  sample(): readonly OpenWork[] {
    this.#open = this.#unfinished().map(
      (work) => this.#open.find(({ what }) => what === work.what) ?? { ...work, since: this.#world.now },
    );
    return this.#open;
  }

  #unfinished(): readonly Work[] {
    const world = this.#world;
    const [set] = world.kubernetes.objects.list('statefulsets', namespace);
    if (!set || set.spec.replicas === 0) {
      this.#isCold = this.#wasUp;
      return [];
    }
    this.#wasUp = world.store.hasQuorum;
    if (this.#wasUp) this.#isCold = false;
    if (world.raftCluster?.spec.suspend === true) return [{ kind: 'hold', what: 'the operator has been suspended' }];
    if (this.#isCold) return [{ kind: 'start', what: 'the store has not started' }];
    const isLongOutage = this.#open.some(({ kind, since }) => kind === 'outage' && world.now - since >= longOutage);
    const leaving = departures(world, set, isLongOutage);
    return [
      ...(this.#wasUp ? [] : [{ kind: 'outage', what: 'the store has had no quorum' } as const]),
      // A scaling step waits for these, under their deadlines.
      ...(leaving.length > 0 ? leaving : scaling(world, set)),
      ...rollout(world, set),
      ...join(world, set),
    ];
  }
}

/** `spec.removal.delay` in milliseconds. */
export function delayOf({ raftCluster }: World): number {
  return parseDuration(raftCluster?.spec.removal.delay ?? '60s');
}

function departures(world: World, { spec }: SetObject, isLongOutage: boolean): readonly Work[] {
  const { store, kubernetes, now } = world;
  return store.committed.flatMap(({ id }): Work | [] => {
    const pod = store.podOf(id);
    const object = kubernetes.objects.get('pods', namespace, pod);
    const ordinal = Number(pod.split('-').at(-1));
    if (ordinal >= spec.replicas) {
      if (object) return { kind: 'pod deletion', what: `the undesired pod ${pod} has remained` };
      return isLongOutage || isHeldBySpec(pod, ordinal, world)
        ? { kind: 'hold', what: `${id} has waited for the user` }
        : { kind: 'removal', what: `${id} has been a member without a pod` };
    }
    // The loss of a volume shows only once the pod has started on another one.
    const disks = store.node(id) || object?.status.phase !== 'Running' ? [] : store.disksOf(id);
    const isLost = disks.length > 0 && !disks.some(({ volume }) => kubernetes.volumes.heldSince(volume, now));
    return isLost ? { kind: 'removal', what: `${id} has been a member without a volume` } : [];
  });
}

function isHeldBySpec(pod: string, ordinal: number, { raftCluster, store }: World): boolean {
  if (!raftCluster) return false;
  const { removal, decommission } = raftCluster.spec;
  const isProtected = protectedOrdinals(raftCluster.spec, 0).includes(ordinal) && !decommission.includes(pod);
  return isProtected || removal.mode === 'Observe' || store.committed.length <= removal.minVoters;
}

/** The first desired pod that has no member and has not started. Planned scaling has its own deadline. */
function join({ raftCluster, store, kubernetes }: World, { metadata, spec }: SetObject): readonly Work[] {
  const pods = Array.from({ length: spec.replicas }, (_, ordinal) => `${metadata.name}-${ordinal}`);
  const name = pods.find((pod) => !store.committed.some(({ id }) => store.podOf(id) === pod));
  if (name === undefined || raftCluster?.spec.replicas !== undefined) return [];
  const pod = kubernetes.objects.get('pods', namespace, name);
  if (!pod) return [{ kind: 'pod creation', what: `pod ${name} has not been created` }];
  return pod.status.phase === 'Running' ? [] : [{ kind: 'join', what: `pod ${name} has not started` }];
}

function scaling({ raftCluster, store }: World, { spec: { replicas } }: SetObject): readonly Work[] {
  const goal = raftCluster?.spec.replicas;
  if (goal === undefined || (goal === replicas && goal === store.committed.length)) return [];
  return [{ kind: 'scaling', what: `scaling to ${goal} members has stayed at ${replicas} pods` }];
}

/** Without the disruption guard, a rollout is the concern of Kubernetes. */
function rollout({ raftCluster, kubernetes }: World, { status: { updateRevision } }: SetObject): readonly Work[] {
  if (raftCluster?.spec.disruptionGuard?.rollouts !== true) return [];
  const { length } = kubernetes.objects
    .list('pods', namespace)
    .filter(({ metadata }) => metadata.labels?.['controller-revision-hash'] !== updateRevision);
  return length === 0 ? [] : [{ kind: 'rollout', what: `${length} pods have waited for revision ${updateRevision}` }];
}
