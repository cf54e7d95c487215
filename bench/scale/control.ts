import { Agent, request } from 'node:http';

/** Where everything listens in the network of a lane, on 127.0.0.1. */
export const ports = { api: 7000, storeControl: 7001, metrics: 7080, health: 7081 } as const;

/** Whatever takes longer does not answer any more. Milliseconds. */
const patience = 30_000;
const agent = new Agent({ keepAlive: true });

export interface Answered {
  /** 0 without an answer. */
  readonly status: number;
  readonly text: string;
}

export async function ask(port: number, path: string, body?: object): Promise<Answered> {
  return new Promise((resolve) => {
    const options = { agent, host: '127.0.0.1', port, path, method: body ? 'POST' : 'GET', timeout: patience };
    const asking = request(options, (response) => {
      const chunks: Buffer[] = [];
      response.on('data', (data: Buffer) => chunks.push(data));
      response.on('end', () => resolve({ status: response.statusCode ?? 0, text: Buffer.concat(chunks).toString() }));
      response.on('error', () => resolve({ status: 0, text: '' }));
    });
    asking.on('timeout', () => asking.destroy());
    asking.on('error', ({ code }: NodeJS.ErrnoException) => {
      // The server may have closed the idle connection while this process was blocked.
      const wasStale = asking.reusedSocket && !body && code === 'ECONNRESET';
      resolve(wasStale ? ask(port, path) : { status: 0, text: '' });
    });
    asking.end(body && JSON.stringify(body));
  });
}

async function control<T>(port: number, path: string, body?: object): Promise<T> {
  const { status, text } = await ask(port, path, body);
  if (status !== 200) throw new Error(`${path} on port ${port} answered ${status}: ${text}`);
  return JSON.parse(text) as T;
}

export type Counts = Readonly<Record<string, number>>;

export interface ApiFigures {
  /** Requests, by method and kind. */
  readonly requests: Counts;
  /** Writes of statuses that changed something, and those that came too late. */
  readonly written: number;
  readonly conflicts: number;
  /** RaftClusters whose status says that they are ready. */
  readonly ready: number;
  /** Events that tell of a removal. */
  readonly removalEvents: number;
}

export interface Scaling {
  readonly clusters: readonly number[];
  readonly to: number;
  readonly every: number;
}

/** The fake API server: what it was asked, and how a StatefulSet is scaled down. */
export const api = {
  figures: async (): Promise<ApiFigures> => control(ports.api, '/control/figures'),
  /** Scales these clusters down, one `every` so many milliseconds. */
  scaleDown: async (scaling: Scaling) => control<object>(ports.api, '/control/scale-down', scaling),
  /** Brings them back to five voters. */
  restore: async (scaling: Scaling) => control<object>(ports.api, '/control/restore', scaling),
  /** When the last of their statuses told of the new size as proven; null: not all have. */
  proven: async (scaling: Scaling) => control<{ readonly at: number | null }>(ports.api, '/control/proven', scaling),
  /** When the last pod of each cluster that was scaled down had gone, by its number. */
  gone: async (): Promise<Counts> => control(ports.api, '/control/gone'),
};

export interface Removal {
  readonly cluster: number;
  readonly queriedAt: number;
  readonly doneAt: number;
  /** Whether it was a voter whose process had ended. */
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

/** The fake store: who dies, and what was removed. */
export const store = {
  figures: async (): Promise<StoreFigures> => control(ports.storeControl, '/control/figures'),
  /** The longest that a member went without a question after its first. Milliseconds. */
  longestPause: async () => (await control<{ readonly pause: number }>(ports.storeControl, '/control/pause')).pause,
  /** How often the least polled member has been polled. */
  fewestPolls: async () => (await control<{ readonly polls: number }>(ports.storeControl, '/control/polls')).polls,
  kill: async (nodes: readonly (readonly [cluster: number, ordinal: number])[]) =>
    control<object>(ports.storeControl, '/control/kill', nodes),
  revive: async (cluster: number) => control<object>(ports.storeControl, '/control/revive', { cluster }),
  /** Since it was asked the last time. */
  removals: async (): Promise<readonly Removal[]> => control(ports.storeControl, '/control/removals'),
};
