import type { DataPlacement, ReadResult } from '../../membership/model/evidence.ts';
import type { Clock } from '../../ports/clock.ts';
import type { AdminOperation, Metrics } from '../../ports/metrics.ts';
import type { StoreDriver } from '../../stores/common/driver.ts';
import { watchCpu } from './cpu-shortage.ts';

/** Wraps a driver so that the duration of each request is recorded, and a read that this process delayed is marked. */
export function measuredDriver(store: string, driver: StoreDriver, clock: Clock, metrics: Metrics): StoreDriver {
  const timed = async <T extends { readonly kind: string }>(
    operation: AdminOperation,
    run: () => Promise<T>,
  ): Promise<T> => {
    const start = clock.now().monotonic;
    const result = await run();
    const duration = clock.now().monotonic - start;
    metrics.time('raftcluster_admin_request_duration_seconds', { store, operation, result: result.kind }, duration);
    return result;
  };
  const marked = async <T extends ReadResult | DataPlacement>(
    operation: AdminOperation,
    run: () => Promise<T>,
  ): Promise<T> => {
    const wasShort = watchCpu(clock);
    const result = await timed(operation, run);
    return wasShort() ? { ...result, wasShortOfCpu: true } : result;
  };
  const { recheck, transferLeadership, changeLearner, readPlacement, readReplicas, compareCopies, evacuate, login } =
    driver;
  return {
    ...driver,
    read: (...request) => marked('read', () => driver.read(...request)),
    mayRemove: async (node) => timed('mayRemove', async () => driver.mayRemove(node)),
    remove: async (node, id, mayStillSend) => timed('remove', async () => driver.remove(node, id, mayStillSend)),
    ...(recheck && { recheck: (request) => timed('recheck', () => recheck(request)) }),
    ...(readPlacement && {
      readPlacement: async (leader, restApi) => marked('readPlacement', async () => readPlacement(leader, restApi)),
    }),
    ...(readReplicas && {
      readReplicas: async (...query) => timed('readPlacement', async () => readReplicas(...query)),
    }),
    ...(compareCopies && {
      compareCopies: async (...query) => timed('readPlacement', async () => compareCopies(...query)),
    }),
    ...(evacuate && {
      evacuate: async (node, id, mayStillSend) => timed('evacuate', async () => evacuate(node, id, mayStillSend)),
    }),
    ...(login && {
      login: { ...login, logIn: async (node, request) => timed('logIn', async () => login.logIn(node, request)) },
    }),
    ...(transferLeadership && {
      transferLeadership: async (node, id, mayStillSend) =>
        timed('handOver', async () => transferLeadership(node, id, mayStillSend)),
    }),
    ...(changeLearner && {
      changeLearner: async (node, what, mayStillSend) =>
        timed('admit', async () => changeLearner(node, what, mayStillSend)),
    }),
  };
}
