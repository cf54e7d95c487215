import type { Exchange } from '../../engine/exchange.ts';

/** What a leader's admin API shows of its contacts with the members. */
export interface ContactRecords {
  /** Whether the response to this request shows them. */
  readonly areShownBy: (exchange: Pick<Exchange, 'method' | 'path'>) => boolean;
  /** Whether they give the age of a contact. Otherwise only a change between two responses shows one. */
  readonly areDated: boolean;
  /** The last contact with `speaker` that the records of the process `listener` reflect now, if any. */
  readonly lastContact: (listener: string, speaker: string) => number | undefined;
}
