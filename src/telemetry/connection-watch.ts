import type { Clock } from '../ports/clock.ts';
import type { Log } from '../ports/log.ts';
import type { Sampled } from '../ports/metrics.ts';

interface ConnectionDemand {
  /** Connections that are reopened for every poll, because they exceed the budget. */
  readonly overBudget: number;
  /** The memory limit in bytes that would keep all connections. */
  readonly neededLimit: number;
}

/** Milliseconds between two checks. */
const period = 60_000;

/** Logs once when connections start to exceed their budget, and returns the metrics that show it. */
export function watchConnections(clock: Clock, log: Log, demand: () => ConnectionDemand): Sampled {
  let checksOverBudget = 0;
  const check = (): void => {
    const { overBudget, neededLimit } = demand();
    checksOverBudget = overBudget > 0 ? checksOverBudget + 1 : 0;
    // At the first check, some pods may not have been polled yet.
    if (checksOverBudget === 2) {
      const memoryLimit = `${neededLimit / 2 ** 20}Mi`;
      const state = `${overBudget} connections to pods exceed the memory budget and are reopened for every poll`;
      log.warn({ overBudget, memoryLimit }, `${state}, which costs CPU. Raise the memory limit to ${memoryLimit}.`);
    }
    clock.after(period, check);
  };
  clock.after(period, check);
  return {
    raftcluster_connections_over_budget: () => [{ labels: {}, value: demand().overBudget }],
    raftcluster_needed_memory_limit_bytes: () => [{ labels: {}, value: demand().neededLimit }],
  };
}
