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
  readonly key: string;
  readonly until: number;
  readonly disks: DiskFacts | undefined;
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
    const uids = wanted.pods.map((name) => field(scope.pods.get(name), 'uid'));
    const [key, now] = [JSON.stringify([wanted, uids]), this.#clock.now().monotonic];
    const recent = this.#recent.get(scope.cacheKey);
    if (recent?.key === key && now < recent.until) return recent.disks;
    const disks = await this.read(scope.namespace, wanted, signal);
    this.#recent.set(scope.cacheKey, { key, until: now + reusedFor, disks });
    return disks;
  }

  /** Never throws: what cannot be read is unknown. Undefined: nothing was to be looked at. */
  async read(namespace: string, wanted: DisksOfInterest, signal: AbortSignal): Promise<DiskFacts | undefined> {
    if (wanted.pods.length === 0) return undefined;
    const [disks, gone] = await Promise.all([
      Promise.all(wanted.pods.map(async (pod) => [pod, await this.#diskOf(namespace, pod, signal)] as const)),
      Promise.all(wanted.volumes.map(async (volume) => ((await this.#isGone(volume, signal)) ? volume.uid : []))),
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

function inWords({ code, message }: KubeError): string {
  if (code !== 'forbidden') return message;
  return `the operator lacks permission to read volumes: apply config/rbac-disks, or set rbac.readVolumes in the chart (${message})`;
}
