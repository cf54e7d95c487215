/** What a removal rests on, for people and their logs: facts of its clauses, as they were read afresh. */
export interface Grounds {
  readonly kind: 'voter' | 'nonvoter' | 'leftover';
  /**
   * The pod that is gone, its GET answered 404; of a planned step that goes next; or that was made anew after its disk was lost.
   * Undefined: its name is not known.
   */
  readonly pod: string | undefined;
  /** Its set, as it is stored; undefined: a person said that it is gone (`spec.decommission`). */
  readonly statefulSet?: {
    readonly name: string;
    readonly generation: number;
    readonly start: number;
    readonly replicas: number;
  };
  /** For how long it has been seen to be gone, milliseconds; undefined: it lives, and its vote goes before its pod. */
  readonly goneFor?: number;
  /** The volumes that held its data and exist no more, where its pod is wanted. */
  readonly lostVolumes?: readonly string[];
  readonly leader: string;
  readonly term: string;
  readonly commitIndex: string;
  readonly voters: readonly string[];
  readonly live: readonly string[];
  readonly quorum: number;
}
