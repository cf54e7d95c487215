import { totalmem } from 'node:os';

const [KiB, MiB] = [2 ** 10, 2 ** 20];

/** Resident bytes, with a margin. */
const costs = {
  process: 100 * MiB,
  raftCluster: 16 * KiB,
  tlsSocket: 80 * KiB,
  plainSocket: 8 * KiB,
  /** In addition to the session's own bytes. */
  session: 1 * KiB,
} as const;

/** The share of the memory limit that is planned for. The rest absorbs garbage and the connections of a mass scale-down. */
const plannedShare = 0.6;
/** Enough for a dozen RaftClusters under any limit. */
const minBudget = 4 * MiB;
/** A plain connection is cheap to reopen, so more of them are not worth their memory. */
const maxPlainSockets = 5000;
/** The limit of the manifests, assumed where the process has none. */
const defaultLimit = 512 * MiB;

/** The cgroup's memory limit in bytes. Node.js reports "no limit" as 0 or as a huge number. */
export function containerMemoryLimit(reported = process.constrainedMemory()): number | undefined {
  return reported > 0 && reported <= totalmem() ? reported : undefined;
}

/** Bytes for idle sockets and TLS sessions: what the memory limit leaves after the operator's other needs. */
export function bytesForConnections(memoryLimit: number | undefined, raftClusters: number): number {
  const left = plannedShare * (memoryLimit ?? defaultLimit) - costs.process - raftClusters * costs.raftCluster;
  return Math.max(left, minBudget);
}

/**
 * Decides which idle sockets and TLS sessions are kept, first come, first served. Polls visit pods in a cycle, so
 * evicting the least recently used socket would close each one just before its next use.
 */
export class MemoryBudget {
  readonly #limit: () => number;
  #socketBytes = 0;
  #sessionBytes = 0;
  #plainSockets = 0;

  /** `limit` returns bytes and may change. Sockets over the limit close after their next request. */
  constructor(limit: () => number) {
    this.#limit = limit;
  }

  reserveSocket(origin: string, when: 'always' | 'ifItFits'): boolean {
    const isPlain = origin.startsWith('http:');
    const cost = isPlain ? costs.plainSocket : costs.tlsSocket;
    const fits =
      this.#socketBytes + this.#sessionBytes + cost <= this.#limit() &&
      !(isPlain && this.#plainSockets >= maxPlainSockets);
    if (!fits && when === 'ifItFits') return false;
    this.#socketBytes += cost;
    if (isPlain) this.#plainSockets++;
    return true;
  }

  releaseSocket(origin: string): void {
    const isPlain = origin.startsWith('http:');
    this.#socketBytes -= isPlain ? costs.plainSocket : costs.tlsSocket;
    if (isPlain) this.#plainSockets--;
  }

  /** Sessions displace sockets, because they save more CPU per byte. */
  reserveSession(session: Uint8Array): boolean {
    const cost = session.length + costs.session;
    if (this.#sessionBytes + cost > this.#limit()) return false;
    this.#sessionBytes += cost;
    return true;
  }

  releaseSession(session: Uint8Array): void {
    this.#sessionBytes -= session.length + costs.session;
  }
}
