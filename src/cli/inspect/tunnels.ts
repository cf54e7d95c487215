import type { CachedPod } from '../../controller/cache/projections.ts';
import { Failure, messageOf } from '../failure.ts';
import { Forbidden } from '../kube/api.ts';
import type { Forward, Tunnel } from '../kube/port-forward.ts';

type Pod = Pick<CachedPod, 'namespace' | 'name' | 'uid'>;

/** The tunnels to the pods of one store. Only pods that were given to `prepare` can be reached. */
export class Tunnels {
  readonly #forward: Forward;
  /** By UID. */
  readonly #pods = new Map<string, Pod>();
  readonly #unused = new Map<string, Tunnel>();
  readonly #latest = new Map<string, Tunnel>();
  readonly #failures = new Map<string, string>();
  readonly #all: Tunnel[] = [];
  #port = 0;

  constructor(forward: Forward) {
    this.#forward = forward;
  }

  /** Opens a tunnel to every pod first, so that the time this takes does not count against a member. Throws `Forbidden`. */
  async prepare(pods: readonly Pod[], port: number): Promise<void> {
    this.#port = port;
    const prepare = async (pod: Pod): Promise<void> => {
      try {
        this.#unused.set(pod.uid, await this.#open(pod, port));
        this.#pods.set(pod.uid, pod);
      } catch (error) {
        if (error instanceof Forbidden) throw error;
        this.#failures.set(pod.uid, messageOf(error));
      }
    };
    await Promise.all(pods.map(prepare));
  }

  /** A connection that nothing has used yet. */
  async take(uid: string, port: number): Promise<Tunnel> {
    const pod = this.#pods.get(uid);
    if (!pod) throw new Failure('The pod has no tunnel.');
    const unused = port === this.#port ? this.#unused.get(uid) : undefined;
    if (unused) this.#unused.delete(uid);
    return unused?.readable === true ? unused : this.#open(pod, port);
  }

  /** Why the admin API of this pod could not be reached, if Kubernetes said so. */
  failureOf(uid: string): string | undefined {
    const reported = this.#latest.get(uid)?.failure;
    if (reported === undefined) return this.#failures.get(uid);
    return /refused/i.test(reported)
      ? `Nothing listens on localhost:${this.#port} in the pod.`
      : `Port forwarding failed: ${reported}`;
  }

  close(): void {
    for (const tunnel of this.#all) tunnel.destroy();
  }

  async #open({ namespace, name, uid }: Pod, port: number): Promise<Tunnel> {
    const tunnel = await this.#forward({ namespace, pod: name, port });
    this.#all.push(tunnel);
    if (port === this.#port) this.#latest.set(uid, tunnel);
    return tunnel;
  }
}
