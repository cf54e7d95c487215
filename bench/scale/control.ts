import { Agent, request } from 'node:http';

import type { RaftClusterStatus } from '../../src/api/raftcluster.ts';

/** The ports on 127.0.0.1 in a run's network namespace. */
export const ports = { api: 7000, storeControl: 7001, metrics: 7080, health: 7081 } as const;

/** Milliseconds. */
const requestTimeout = 30_000;
const agent = new Agent({ keepAlive: true });

export interface ControlResponse {
  /** 0 if there was no response. */
  readonly status: number;
  readonly text: string;
}

export async function send(port: number, path: string, body?: object): Promise<ControlResponse> {
  return new Promise((resolve) => {
    const options = { agent, host: '127.0.0.1', port, path, method: body ? 'POST' : 'GET', timeout: requestTimeout };
    const outgoing = request(options, (response) => {
      const chunks: Buffer[] = [];
      response.on('data', (data: Buffer) => chunks.push(data));
      response.on('end', () => resolve({ status: response.statusCode ?? 0, text: Buffer.concat(chunks).toString() }));
      response.on('error', () => resolve({ status: 0, text: '' }));
    });
    outgoing.on('timeout', () => outgoing.destroy());
    outgoing.on('error', ({ code }: NodeJS.ErrnoException) => {
      // The server may have closed the idle connection while this process was blocked.
      const wasStale = outgoing.reusedSocket && !body && code === 'ECONNRESET';
      resolve(wasStale ? send(port, path) : { status: 0, text: '' });
    });
    outgoing.end(body && JSON.stringify(body));
  });
}

async function control<T>(port: number, path: string, body?: object): Promise<T> {
  const { status, text } = await send(port, path, body);
  if (status !== 200) throw new Error(`${path} on port ${port} returned ${status}: ${text}`);
  return JSON.parse(text) as T;
}

export type Counts = Readonly<Record<string, number>>;

export interface ApiFigures {
  /** Requests, by method and kind. */
  readonly requests: Counts;
  /** Status writes that changed something. */
  readonly written: number;
  readonly conflicts: number;
  /** Ready RaftClusters. */
  readonly ready: number;
  readonly removalEvents: number;
}

export interface Scaling {
  readonly clusters: readonly number[];
  readonly to: number;
  readonly every: number;
}

export interface Verified {
  /** When the last cluster reported the new size with no removal in flight, or null if some have not. */
  readonly at: number | null;
  /** The status of one that has not. */
  readonly example?: unknown;
}

/** One stored spec of a PodDisruptionBudget. */
export interface BudgetVersion {
  readonly at: number;
  /** The names that it selects. */
  readonly pods: readonly string[];
  readonly minAvailable: number;
}

/** Reads the fake API server's counters, and scales its StatefulSets. */
export const api = {
  figures: async (): Promise<ApiFigures> => control(ports.api, '/control/figures'),
  /** Scales these clusters down, `every` milliseconds apart. */
  scaleDown: async (scaling: Scaling) => control<object>(ports.api, '/control/scale-down', scaling),
  /** Brings them back to five voters. */
  restore: async (scaling: Scaling) => control<object>(ports.api, '/control/restore', scaling),
  verified: async (scaling: Scaling) => control<Verified>(ports.api, '/control/verified', scaling),
  /** For each scaled-down cluster, when its last pod was deleted. */
  gone: async (): Promise<Counts> => control(ports.api, '/control/gone'),
  /** Replaces this pod of each cluster with one that stays Pending. */
  losePods: async (clusters: readonly number[], ordinal: number) =>
    control<object>(ports.api, '/control/lose-pods', { clusters, ordinal }),
  /** For each cluster, every version of its budget. */
  budgets: async (clusters: readonly number[]) =>
    control<readonly (readonly BudgetVersion[])[]>(ports.api, '/control/budgets', { clusters }),
  statuses: async (clusters: readonly number[]) =>
    control<readonly RaftClusterStatus[]>(ports.api, '/control/statuses', { clusters }),
};

export interface Removal {
  readonly cluster: number;
  readonly queriedAt: number;
  readonly doneAt: number;
  /** Whether the voter's process had exited. */
  readonly wasDead: boolean;
}

export interface StoreFigures {
  readonly requests: Counts;
  /** Removals that were sent while another one was under way in the same cluster. */
  readonly overlaps: number;
  readonly removed: number;
  /** Connections accepted so far. */
  readonly connections: number;
}

/** Reads the fake store's counters, and kills and revives its nodes. */
export const store = {
  figures: async (): Promise<StoreFigures> => control(ports.storeControl, '/control/figures'),
  /** The longest interval between two requests to one member. Milliseconds. */
  longestPause: async () => (await control<{ readonly pause: number }>(ports.storeControl, '/control/pause')).pause,
  /** When the member that has waited longest last got a request, in wall milliseconds. */
  stalestPollAt: async () => (await control<{ readonly at: number }>(ports.storeControl, '/control/stalest')).at,
  /** How often the least polled member has been polled. */
  fewestPolls: async () => (await control<{ readonly polls: number }>(ports.storeControl, '/control/polls')).polls,
  kill: async (nodes: readonly (readonly [cluster: number, ordinal: number])[]) =>
    control<object>(ports.storeControl, '/control/kill', nodes),
  revive: async (cluster: number) => control<object>(ports.storeControl, '/control/revive', { cluster }),
  /** The removals since the last call. */
  removals: async (): Promise<readonly Removal[]> => control(ports.storeControl, '/control/removals'),
};
