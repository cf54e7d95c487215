import { parseSync, Visitor } from 'oxc-parser';
import type { Argument, Expression } from 'oxc-parser';

/** One condition in the source. Deleting it is the same as giving it the value `deletedAs`. */
export interface Condition {
  readonly start: number;
  readonly end: number;
  readonly deletedAs: boolean;
  /** The range is a predicate function, not a value. */
  readonly isPredicate: boolean;
}

/** Each operand of `&&` and `||`, the condition of each `if` and `?:`, and the predicate of each `filter`. */
export function conditionsIn(path: string, source: string): readonly Condition[] {
  const conditions: Condition[] = [];
  const add = (node: Argument, deletedAs: boolean, isPredicate = false) => {
    if (!isTypeGuard(node)) conditions.push({ start: node.start, end: node.end, deletedAs, isPredicate });
  };
  const { program, errors } = parseSync(path, source);
  if (errors.length > 0) throw new Error(`Cannot parse ${path}: ${errors[0]?.message}`);
  new Visitor({
    LogicalExpression({ operator, left, right }) {
      if (operator === '??') return;
      for (const operand of [left, right]) if (!continues(operand, operator)) add(operand, operator === '&&');
    },
    IfStatement({ test }) {
      if (!continues(test, '||')) add(test, false);
    },
    ConditionalExpression({ test }) {
      add(test, false);
      add(test, true);
    },
    CallExpression({ callee, arguments: [predicate] }) {
      if (predicate && source.slice(callee.start, callee.end).endsWith('.filter')) add(predicate, true, true);
    },
  }).visit(program);
  return conditions;
}

/** The type checker fails without such a condition. */
function isTypeGuard(node: Argument): boolean {
  if (node.type === 'BinaryExpression') return node.operator === 'in';
  return node.type === 'ArrowFunctionExpression' && node.returnType?.typeAnnotation.type === 'TSTypePredicate';
}

/** The operands of such an expression are conditions themselves. */
function continues(node: Expression, operator: string): boolean {
  return node.type === 'LogicalExpression' && node.operator === operator;
}

/** Passes each condition through the global function `condition` or `predicate`, with its index plus `firstId`. */
export function instrumented(source: string, conditions: readonly Condition[], firstId: number): string {
  const insertions = conditions.flatMap(({ start, end, isPredicate }, index) => [
    {
      at: start,
      length: end - start,
      text: `globalThis.${isPredicate ? 'predicate' : 'condition'}(${firstId + index}, `,
    },
    { at: end, length: 0, text: ')' },
  ]);
  // From the end, and of two conditions that start together the inner one first.
  return insertions
    .toSorted((a, b) => b.at - a.at || a.length - b.length)
    .reduce((result, { at, text }) => result.slice(0, at) + text + result.slice(at), source);
}
