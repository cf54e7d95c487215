import { availableParallelism, loadavg } from 'node:os';

import { EtcdNode } from '../../../testbed/etcd-node.ts';
import { leastTolerance } from '../invariants/least-tolerance.ts';
import { measurePause } from './measure-pause.ts';
import type { Scene } from '../scene.ts';
import type { Store } from '../stores/store.ts';

export interface Availability {
  /** The longest time without an acknowledged write. Milliseconds. */
  readonly outage: number;
  /** The lowest fault tolerance. */
  readonly tolerance: number;
}

/** Milliseconds that suffice for an election by timeout. Like a deadline, it stretches with the load, up to 15 s. */
export function longestOutage(): number {
  const [load = 0] = loadavg();
  return 5_000 * Math.min(3, Math.max(1, load / availableParallelism()));
}

/**
 * Keeps writing to the first etcd pod and sampling the fault tolerance, until the returned function is called. The
 * writes overlap, because a leader drops forwarded writes during a transfer, and etcd fails those only after 7 s.
 */
export function watchAvailability(scene: Pick<Scene, 'onCleanup'>, store: Store): () => Promise<Availability> {
  const address = store.running.find(({ key }) => key === store.pod('arc-0'))?.address ?? '';
  const first = new EtcdNode(address);
  const stopWriting = measurePause(scene, async () => {
    await first.call('/v3/kv/put', { key: 'YQ==', value: 'Yg==' });
  });
  const stopSampling = leastTolerance(scene, store, first);
  return async () => {
    const [tolerance, outage] = await Promise.all([stopSampling(), stopWriting()]);
    return { outage: Math.round(outage), tolerance };
  };
}
