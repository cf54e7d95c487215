import type { Volume } from '../kubernetes/nodes/volumes.ts';
import type { PodObject } from '../kubernetes/storage/objects-of.ts';
import { namespace, type World } from '../world/world.ts';

/** The pods of a story, by name, and what can happen to them. */
export class Pods {
  readonly #world: World;

  constructor(world: World) {
    this.#world = world;
  }

  get all(): readonly PodObject[] {
    return this.#world.kubernetes.objects.list('pods', namespace);
  }

  find(name: string): PodObject | undefined {
    return this.#world.kubernetes.objects.get('pods', namespace, name);
  }

  nodeOf(name: string): string {
    return this.find(name)?.spec.nodeName ?? '';
  }

  /** Its process is killed, and started again in place. */
  crash(name: string): void {
    this.#world.kubernetes.kubelets.crash({ namespace, name });
  }

  /** The next process of that pod does not start before `release`. */
  hold(name: string): void {
    this.#world.kubernetes.kubelets.hold({ namespace, name });
  }

  release(name: string): void {
    this.#world.kubernetes.kubelets.release({ namespace, name });
  }

  stayDown(name: string): void {
    this.hold(name);
    this.crash(name);
  }

  /** Stays down, with the status of a container that has exited again and again. The kubelet model reports no last state. */
  crashLoop(name: string): void {
    this.stayDown(name);
    this.#world.kubernetes.objects.change('pods', { namespace, name }, 'kubelet', (pod) => {
      const { creationTimestamp: at } = pod.metadata;
      const state = { waiting: { reason: 'CrashLoopBackOff' } };
      const lastState = { terminated: { startedAt: at, finishedAt: at } };
      return {
        ...pod,
        status: { ...pod.status, containerStatuses: [{ restartCount: 3, ready: false, state, lastState }] },
      };
    });
  }

  /** As a kubelet evicts that needs room. */
  evict(name: string): void {
    this.#world.kubernetes.kubelets.evict({ namespace, name });
  }

  freeze(name: string): void {
    this.#world.kubernetes.kubelets.freeze({ namespace, name });
  }

  thaw(name: string): void {
    this.#world.kubernetes.kubelets.thaw({ namespace, name });
  }

  /** Its claim is deleted, and then the pod: it comes back with an empty disk. */
  startEmpty(name: string): void {
    this.#world.kubernetes.volumes.discard(namespace, name);
    this.delete(name);
  }

  /** Its claim is deleted and its volume kept; it comes back with an empty one. Answers the old one. */
  startOnAnother(name: string): Volume {
    const volume = this.#world.kubernetes.volumes.release(namespace, name);
    if (!volume) throw new Error(`${name} has no volume`);
    this.delete(name);
    return volume;
  }

  /** A claim for this volume is made by hand, and the pod comes back with it. */
  startOn(name: string, volume: Volume, isFilled = false): void {
    this.#world.kubernetes.volumes.discard(namespace, name);
    this.#world.kubernetes.volumes.claim(namespace, name, volume, isFilled);
    this.delete(name);
  }

  /** What its disk holds now, as a volume of its own. */
  snapshot(name: string): Volume {
    const { store, kubernetes } = this.#world;
    const pod = this.find(name);
    if (!pod) throw new Error(`there is no pod ${name}`);
    const storage = `snapshot-of-${name}`;
    store.disk(storage).copy(store.disk(kubernetes.volumes.diskOf(pod)));
    return { name: `pv-${storage}`, uid: storage, storage };
  }

  delete(name: string): void {
    this.#world.kubernetes.users.deletePod({ namespace, name });
  }

  /** The object goes at once; its process goes on for so long, `Infinity`: until it is killed. */
  deleteByForce(name: string, lingers = 0): void {
    if (lingers > 0) this.#world.kubernetes.kubelets.linger({ namespace, name }, lingers);
    this.#world.kubernetes.users.forceDeletePod({ namespace, name });
  }
}
