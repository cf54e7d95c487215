import { evidence, partsOf, text } from '../../api/advice/text.ts';
import type { DriverFact } from '../model/driver-fact.ts';
import { symptom } from '../model/explanation.ts';
import type { Explanation } from '../model/explanation.ts';

/** The response of a pod, or the error of a request to it. */
export function quotation(pod: string, words: string): Explanation {
  return text`${evidence(`pod ${pod}`, words)}`;
}

/** Adds the full stop that a closing quotation may lack, so that more text can follow. */
export function asSentence(words: Explanation): Explanation {
  const last = partsOf(words).at(-1);
  return typeof last === 'object' && last.part === 'evidence' && !/[.?!]$/.test(last.text) ? text`${words}.` : words;
}

/** Follows what a driver observed with the place for the advice on it, outside of any quotation. */
export function withFact(words: Explanation, fact: DriverFact | undefined): Explanation {
  return fact ? text`${asSentence(words)} ${symptom({ kind: 'DriverReports', fact })}` : words;
}

/** The items with commas between them. */
export function commaSeparated(items: readonly Explanation[]): Explanation {
  return items.reduce((list, item) => text`${list}, ${item}`);
}
