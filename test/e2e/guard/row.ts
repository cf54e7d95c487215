import type { Situation } from './situation.ts';
import type { Way } from './ways.ts';

/** What somebody asks for in a situation, and what becomes of it. */
export interface Row {
  readonly what: string;
  readonly given?: Situation;
  readonly asks: Way;
  readonly answer: 'allowed' | 'warned' | 'refused';
  /** In what the person reads. */
  readonly says?: string;
}
