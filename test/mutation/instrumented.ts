import type { Mutation } from './mutations.ts';

interface Insertion {
  readonly at: number;
  /** The length of the expression that `text` opens, or 0. */
  readonly length: number;
  readonly text: string;
}

/**
 * Passes each expression through the function of `globalThis.mutate` that its kind names, with its index plus `firstId`.
 * Of two mutations of one expression, the first is the inner one.
 */
export function instrumented(source: string, mutations: readonly Mutation[], firstId: number): string {
  // From the end, and of two expressions that start together the inner one first.
  return mutations
    .flatMap((mutation, index) => insertionsFor(mutation, firstId + index))
    .toSorted((a, b) => b.at - a.at || a.length - b.length)
    .reduce((result, { at, text }) => result.slice(0, at) + text + result.slice(at), source);
}

function insertionsFor(mutation: Mutation, id: number): readonly Insertion[] {
  const { kind, start, end } = mutation;
  const call = [
    { at: start, length: end - start, text: `globalThis.mutate.${kind}(${id}, ` },
    { at: end, length: 0, text: ')' },
  ];
  if (kind !== 'boundary') return call;
  // The operator becomes an argument between its operands.
  const { operator, operatorAt } = mutation;
  return [
    ...call,
    { at: operatorAt, length: 0, text: ", '" },
    { at: operatorAt + operator.length, length: 0, text: "'," },
  ];
}
