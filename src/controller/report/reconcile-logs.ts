import type { Log, LogFields } from '../../ports/log.ts';

/**
 * Adds the RaftCluster's key and a reconcile ID (the log key `pass`) to every line. A key has one reconcile at a time.
 * IDs are unique across replicas and restarts.
 */
export class ReconcileLogs {
  readonly #log: Log;
  readonly #process: string;
  readonly #ids = new Map<string, string>();
  #count = 0;

  /** Every ID begins with the last characters of `identity`, which identifies this process. */
  constructor(log: Log, identity: string) {
    this.#log = log;
    this.#process = identity.slice(-8);
  }

  begin(key: string): void {
    this.#ids.set(key, this.#newId());
  }

  end(key: string): void {
    this.#ids.delete(key);
  }

  /** The log of the running reconcile. It keeps that ID after the reconcile has ended. */
  of(key: string): Log {
    return this.#with(key, this.#ids.get(key));
  }

  /** The log of a status or budget write that does not wait for a reconcile. It has its own ID if none is running. */
  ofAmendment(key: string): Log {
    return this.#with(key, this.#ids.get(key) ?? this.#newId());
  }

  #newId(): string {
    return `${this.#process}-${++this.#count}`;
  }

  #with(key: string, id: string | undefined): Log {
    const about = { raftCluster: key, ...(id !== undefined && { pass: id }) };
    const at =
      (level: keyof Log) =>
      (fields: LogFields, message: string): void =>
        this.#log[level]({ ...about, ...fields }, message);
    return { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') };
  }
}
