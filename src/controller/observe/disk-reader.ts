import type { KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import { persistentVolumeClaims, persistentVolumes, pods } from '../../kube/resource.ts';
import type { Resource } from '../../kube/resource.ts';
import type { DisksOfInterest } from '../../membership/assess/disks.ts';
import type { DiskFacts, Facts, PodDisk, UnknownDisk, Volume } from '../../membership/model/observation.ts';
import type { Clock } from '../../ports/clock.ts';
import { field } from '../../kube/kube-object.ts';
import { claimsOf, podDisk, storageOf } from './pod-disk.ts';
import type { BoundClaim } from './pod-disk.ts';

/** Milliseconds for one read: three follow each other, and the fence allows 3 s for everything. */
const timeout = 800;

/** Bounds the requests while a burst of pod events causes several reconciles a second. Milliseconds. */
const reusedFor = 1000;

interface Scope extends Pick<Facts, 'pods'> {
  /** An object that belongs to one RaftCluster. */
  readonly cacheKey: object;
  readonly namespace: string;
}

interface Recent {
  readonly until: number;
  /** By pod name and UID, so that one recreated pod does not invalidate the others. */
  readonly disks: Map<string, PodDisk | UnknownDisk>;
  /** By volume UID. */
  readonly gone: Map<string, boolean>;
}

/** Reads the volumes of pods. No PVC and no volume is watched. */
export class DiskReader {
  readonly #client: Pick<KubeClient, 'get'>;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #recent = new WeakMap<object, Recent>();

  constructor(client: Pick<KubeClient, 'get'>, clock: Pick<Clock, 'now'>) {
    this.#client = client;
    this.#clock = clock;
  }

  /** Not for confirming an action: the result for the same pods and volumes may be a second old. */
  async readRecent(scope: Scope, wanted: DisksOfInterest, signal: AbortSignal): Promise<DiskFacts | undefined> {
    if (wanted.pods.length === 0) return undefined;
    const now = this.#clock.now().monotonic;
    const before = this.#recent.get(scope.cacheKey);
    const recent = before && now < before.until ? before : emptyCache(now + reusedFor);
    this.#recent.set(scope.cacheKey, recent);
    return this.#read(scope, wanted, recent, signal);
  }

  /** Never throws: what cannot be read is unknown. Undefined if there is nothing to read. */
  async read(namespace: string, wanted: DisksOfInterest, signal: AbortSignal): Promise<DiskFacts | undefined> {
    if (wanted.pods.length === 0) return undefined;
    return this.#read({ namespace, pods: new Map() }, wanted, emptyCache(0), signal);
  }

  async #read(
    scope: Omit<Scope, 'cacheKey'>,
    wanted: DisksOfInterest,
    recent: Recent,
    signal: AbortSignal,
  ): Promise<DiskFacts> {
    const diskOf = async (pod: string) => {
      const key = JSON.stringify([pod, field(scope.pods.get(pod), 'uid')]);
      return [pod, await cached(recent.disks, key, () => this.#diskOf(scope.namespace, pod, signal))] as const;
    };
    const uidIfGone = async (volume: Volume) =>
      (await cached(recent.gone, volume.uid, () => this.#isGone(volume, signal))) ? volume.uid : [];
    const [disks, gone] = await Promise.all([
      Promise.all(wanted.pods.map(diskOf)),
      Promise.all(wanted.volumes.map(uidIfGone)),
    ]);
    return { pods: new Map(disks), gone: new Set(gone.flat()) };
  }

  async #diskOf(namespace: string, name: string, signal: AbortSignal): Promise<PodDisk | UnknownDisk> {
    try {
      const pod = await this.#get(pods, { namespace, name }, signal);
      const claims = claimsOf(pod);
      if ('unknown' in claims) return claims;
      const bound = await Promise.all(claims.map(async (claim) => this.#bound(namespace, claim, signal)));
      const loose = claims.find((_, index) => bound[index] === undefined);
      if (loose !== undefined) return { unknown: `PersistentVolumeClaim ${loose} is not bound` };
      return podDisk(
        pod,
        bound.filter((each) => each !== undefined),
        this.#clock.now().wall,
      );
    } catch (error) {
      if (!(error instanceof KubeError)) throw error;
      return { unknown: inWords(error), isLasting: error.code === 'forbidden' };
    }
  }

  async #bound(namespace: string, name: string, signal: AbortSignal): Promise<BoundClaim | undefined> {
    const claim = await this.#get(persistentVolumeClaims, { namespace, name }, signal);
    const volume = field(field(claim, 'spec'), 'volumeName');
    if (typeof volume !== 'string' || volume === '') return undefined;
    return { claim, volume: await this.#get(persistentVolumes, { name: volume }, signal) };
  }

  /** A 404 for the name, or one for other storage has it. Whatever else goes wrong proves nothing. */
  async #isGone({ name, uid, storage }: Volume, signal: AbortSignal): Promise<boolean> {
    try {
      const volume = await this.#get(persistentVolumes, { name }, signal);
      return volume.metadata.uid !== uid && storageOf(field(volume, 'spec')) !== storage;
    } catch (error) {
      if (error instanceof KubeError) return error.code === 'notFound';
      throw error;
    }
  }

  async #get(
    resource: Resource,
    key: { readonly namespace?: string; readonly name: string },
    signal: AbortSignal,
  ): Promise<KubeObject> {
    return this.#client.get(resource, key, { timeout, signal });
  }
}

function emptyCache(until: number): Recent {
  return { until, disks: new Map(), gone: new Map() };
}

async function cached<T>(cache: Map<string, T>, key: string, read: () => Promise<T>): Promise<T> {
  const result = cache.get(key) ?? (await read());
  cache.set(key, result);
  return result;
}

function inWords({ code, message }: KubeError): string {
  if (code !== 'forbidden') return message;
  return `the operator lacks permission to read volumes: apply config/rbac-disks, or set rbac.readVolumes in the chart (${message})`;
}
