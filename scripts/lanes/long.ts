/** The lane of `make test-long`: the release gate, and then the optional parts. */
import { requiredParts } from './gate.ts';
import { optionalParts } from './optional.ts';
import type { Part } from './run-parts.ts';

export const parts: readonly Part[] = [...requiredParts, ...optionalParts];

/** The parts that `PART=` selects. The empty string selects all of them, and `bed` those with real servers. */
export function selectParts(name: string): readonly Part[] {
  if (name === '') return parts;
  if (name === 'bed') return parts.filter(({ steps }) => steps.some(({ real }) => real));
  if (name === 'required') return requiredParts;
  const part = parts.find((each) => each.name === name);
  if (part === undefined)
    throw new RangeError(`PART must be bed, required or one of ${parts.map((each) => each.name).join(', ')}`);
  return [part];
}
