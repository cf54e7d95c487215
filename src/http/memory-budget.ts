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
export const defaultLimit = 512 * MiB;

/** The cgroup's memory limit in bytes. Node.js reports "no limit" as 0 or as a huge number. */
export function containerMemoryLimit(reported = process.constrainedMemory()): number | undefined {
  return reported > 0 && reported <= totalmem() ? reported : undefined;
}

/** Bytes for idle sockets and TLS sessions: what the memory limit leaves after the operator's other needs. */
export function bytesForConnections(memoryLimit: number | undefined, raftClusters: number): number {
  const left = plannedShare * (memoryLimit ?? defaultLimit) - costs.process - raftClusters * costs.raftCluster;
  return Math.max(left, minBudget);
}

/** Bytes for the bodies that are being received. Under the default limit, three servers can each list 12,000 streams. */
export function bytesForBodies(memoryLimit: number | undefined): number {
  return (memoryLimit ?? defaultLimit) * (3 / 16);
}

/** The inverse of `bytesForConnections`, rounded up to 64 MiB. */
export function memoryLimitFor(connectionBytes: number, raftClusters: number): number {
  const limit = (connectionBytes + costs.process + raftClusters * costs.raftCluster) / plannedShare;
  return Math.ceil(limit / (64 * MiB)) * 64 * MiB;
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
    const fits = this.#socketBytes + this.#sessionBytes + cost <= this.#limit() && this.isLimitedByMemory(origin);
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

  /** Of the sockets at `refused`, how many more memory would keep, and the bytes that all connections would then take. */
  demand(refused: readonly string[]): { readonly overBudget: number; readonly bytes: number } {
    const tls = refused.filter((origin) => !origin.startsWith('http:')).length;
    const plain = Math.min(refused.length - tls, Math.max(maxPlainSockets - this.#plainSockets, 0));
    const missing = tls * costs.tlsSocket + plain * costs.plainSocket;
    return { overBudget: tls + plain, bytes: this.#socketBytes + this.#sessionBytes + missing };
  }

  /** Whether more memory would keep another socket to this origin. */
  isLimitedByMemory(origin: string): boolean {
    return !origin.startsWith('http:') || this.#plainSockets < maxPlainSockets;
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
