import { ordinalIn } from '../../membership/views/responses.ts';
import type { OperationLease } from '../operation/lease.ts';
import type { ReplacementRecord } from './record.ts';

/** The records of a run, each in the Lease of its pod's StatefulSet. */
export class Journal {
  readonly #leases: readonly OperationLease[];
  #records: ReadonlyMap<string, ReplacementRecord>;

  constructor(leases: readonly OperationLease[], records: readonly ReplacementRecord[]) {
    this.#leases = leases;
    this.#records = new Map(records.map((record) => [record.pod, record]));
  }

  /** By pod name. */
  get records(): ReadonlyMap<string, ReplacementRecord> {
    return this.#records;
  }

  /** Throws `RefusedError` if a Lease was lost. So does `save`. */
  async renew(): Promise<void> {
    await Promise.all(this.#leases.map(async (lease) => lease.renew()));
  }

  /** The record counts only once the Lease has it, so that no step rests on one that the next run would lack. */
  async save(record: ReplacementRecord): Promise<void> {
    await this.#store(record.pod, new Map(this.#records).set(record.pod, record));
  }

  async forget(pod: string): Promise<void> {
    await this.#store(pod, new Map([...this.#records].filter(([name]) => name !== pod)));
  }

  /** Whether another command has taken a Lease. False if that cannot be read. */
  async isSuperseded(): Promise<boolean> {
    const lost = await Promise.all(this.#leases.map(async (lease) => lease.isLost().catch(() => false)));
    return lost.includes(true);
  }

  async #store(pod: string, records: ReadonlyMap<string, ReplacementRecord>): Promise<void> {
    for (const lease of this.#leases.filter((each) => isOf(each, pod)))
      await lease.recordReplacements(jsonFor(lease, [...records.values()]));
    this.#records = records;
  }

  /**
   * Drops the records of the `finished` pods in the same write. A run that was killed between two writes would look like none,
   * and the next one would replace those pods again. A Lease that is not released expires.
   */
  async release(finished: readonly string[]): Promise<void> {
    const others = [...this.#records.values()].filter(({ pod }) => !finished.includes(pod));
    const releases = this.#leases.map(async (lease) =>
      lease.release(false, finished.some((pod) => isOf(lease, pod)) ? jsonFor(lease, others) : undefined),
    );
    await Promise.allSettled(releases);
  }
}

function jsonFor(lease: OperationLease, records: readonly ReplacementRecord[]): string | null {
  const own = records.filter(({ pod }) => isOf(lease, pod));
  return own.length > 0 ? JSON.stringify(own) : null;
}

function isOf({ set }: OperationLease, pod: string): boolean {
  return ordinalIn(set.name, pod) !== undefined;
}
