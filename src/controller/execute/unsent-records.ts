import type { RemovalRecord } from '../../membership/model/records.ts';

/** What tells a record from every other: two operators that believe they lead may begin in one millisecond. */
export type RecordMark = Pick<RemovalRecord, 'holder' | 'startedAt'>;

/** More records than that are never in doubt at once: a status holds one. */
const most = 16;

/**
 * The records of this process that are known never to have led to a request: should one stand in a status, it is taken
 * out again. It may come to stand there late, when the write of it timed out.
 */
export class UnsentRecords {
  /** The records, by RaftCluster; bound to its UID. */
  readonly #known = new Map<string, { readonly uid: string; readonly records: Set<string> }>();

  add(key: string, uid: string, record: RecordMark): void {
    const known = this.#of(key, uid) ?? new Set<string>();
    const [oldest] = known.size === most ? known : [];
    if (oldest !== undefined) known.delete(oldest);
    this.#known.set(key, { uid, records: known.add(textOf(record)) });
  }

  has(key: string, uid: string, record: RecordMark): boolean {
    return this.#of(key, uid)?.has(textOf(record)) ?? false;
  }

  delete(key: string, uid: string, record: RecordMark): void {
    this.#of(key, uid)?.delete(textOf(record));
  }

  forget(key: string): void {
    this.#known.delete(key);
  }

  #of(key: string, uid: string): Set<string> | undefined {
    const known = this.#known.get(key);
    return known?.uid === uid ? known.records : undefined;
  }
}

function textOf({ holder, startedAt }: RecordMark): string {
  return `${startedAt} ${holder}`;
}
