import { now } from '../clock.ts';
import type { Kind, KubeObject } from './kind.ts';

interface Condition {
  readonly type: string;
  readonly status: string;
}

interface Status {
  readonly conditions?: readonly Condition[];
  readonly voters?: number;
  readonly removal?: object;
}

export type Answer = readonly [status: number, body: object];

/** `name`: of the object, by which clients tell that the object is missing, not its kind. */
export function refusal(code: number, reason: string, message: string, name?: string): Answer {
  return [code, { kind: 'Status', apiVersion: 'v1', status: 'Failure', code, reason, message, details: { name } }];
}

/** Writes of statuses, judged as the API server judges them. */
export class Statuses {
  readonly #clusters: Kind;
  readonly #ready = new Set<string>();
  /** How many voters each had when it last told of no removal in flight, and since when. */
  readonly #sizes = new Map<string, { readonly voters: number; readonly since: number }>();
  #written = 0;
  #conflicts = 0;

  constructor(clusters: Kind) {
    this.#clusters = clusters;
  }

  /** `ready`: how many RaftClusters say that they are. */
  counts(): { readonly written: number; readonly conflicts: number; readonly ready: number } {
    return { written: this.#written, conflicts: this.#conflicts, ready: this.#ready.size };
  }

  /** Since when all of these say that they have so many voters, with no removal left to prove; null: not all do. */
  provenAt(keys: readonly string[], voters: number): number | null {
    const sizes = keys.map((key) => this.#sizes.get(key));
    return sizes.every((size) => size?.voters === voters) ? Math.max(...sizes.map((size) => size?.since ?? 0)) : null;
  }

  write(key: string, body: string): Answer {
    const object = this.#clusters.get(key);
    if (!object) return refusal(404, 'NotFound', `${key} is not found`);
    const { metadata, status } = JSON.parse(body) as KubeObject;
    const { resourceVersion, uid } = object.metadata;
    if ((metadata.resourceVersion ?? resourceVersion) !== resourceVersion || (metadata.uid ?? uid) !== uid) {
      this.#conflicts++;
      return refusal(409, 'Conflict', 'the object has been modified');
    }
    if (JSON.stringify(object['status']) === JSON.stringify(status)) return [200, object];
    this.#written++;
    const { conditions = [], voters = 0, removal } = status as Status;
    if (!removal && this.#sizes.get(key)?.voters !== voters) this.#sizes.set(key, { voters, since: now() });
    const isReady = conditions.some(({ type, status: is }) => type === 'Ready' && is === 'True');
    this.#ready[isReady ? 'add' : 'delete'](key);
    return [200, this.#clusters.put(key, { ...object, status })];
  }
}
