import { parseSync, Visitor } from 'oxc-parser';
import type { Argument, Expression, Program, Span } from 'oxc-parser';

export type Mutation = Deletion | Boundary;

/** Deleting an expression is the same as giving it the value `deletedAs`. A predicate is a function that returns it. */
export interface Deletion extends Span {
  readonly kind: 'value' | 'predicate';
  readonly deletedAs: boolean | number;
}

/** A comparison that gives the opposite result for equal operands. */
export interface Boundary extends Span {
  readonly kind: 'boundary';
  readonly operator: Comparison;
  readonly operatorAt: number;
}

export type Comparison = keyof typeof moved;

const moved = { '<': '<=', '<=': '<', '>': '>=', '>=': '>' } as const;

export function mutationsIn(path: string, source: string): readonly Mutation[] {
  const { program, errors } = parseSync(path, source);
  if (errors.length > 0) throw new Error(`Cannot parse ${path}: ${errors[0]?.message}`);
  return [...boundariesIn(program, source), ...conditionsIn(program, source), ...termsIn(program, source)];
}

/** Completes "No test fails if …". */
export function describeMutation(mutation: Mutation, source: string): string {
  const text = textOf(mutation, source).replaceAll(/\s+/g, ' ');
  if (mutation.kind === 'boundary') return `\`${text}\` uses ${moved[mutation.operator]}`;
  return `\`${text}\` is always ${mutation.deletedAs}`;
}

function boundariesIn(program: Program, source: string): readonly Boundary[] {
  const boundaries: Boundary[] = [];
  new Visitor({
    BinaryExpression({ start, end, left, operator }) {
      if (isComparison(operator))
        boundaries.push({ kind: 'boundary', start, end, operator, operatorAt: source.indexOf(operator, left.end) });
    },
  }).visit(program);
  return boundaries;
}

function isComparison(operator: string): operator is Comparison {
  return operator in moved;
}

/** Each operand of `&&` and `||`, the condition of each `if` and `?:`, and the predicate of each `filter`. */
function conditionsIn(program: Program, source: string): readonly Deletion[] {
  const conditions: Deletion[] = [];
  const add = (node: Argument, deletedAs: boolean, kind: Deletion['kind'] = 'value') => {
    if (!isTypeGuard(node)) conditions.push({ kind, start: node.start, end: node.end, deletedAs });
  };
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
      if (predicate && textOf(callee, source).endsWith('.filter')) add(predicate, true, 'predicate');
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

const neverChosenBy = new Map([
  ['Math.max', -Infinity],
  ['Math.min', Infinity],
]);

/** Each `+ 1` and `- 1`, and each argument of `Math.max` and `Math.min`. Swapping those two would pass with one side untested. */
function termsIn(program: Program, source: string): readonly Deletion[] {
  const terms: Deletion[] = [];
  const add = ({ start, end }: Span, deletedAs: number) => terms.push({ kind: 'value', start, end, deletedAs });
  new Visitor({
    BinaryExpression({ operator, right }) {
      if (['+', '-'].includes(operator) && textOf(right, source) === '1') add(right, 0);
    },
    CallExpression({ callee, arguments: candidates }) {
      const neverChosen = neverChosenBy.get(textOf(callee, source));
      if (neverChosen === undefined) return;
      for (const candidate of candidates) if (candidate.type !== 'SpreadElement') add(candidate, neverChosen);
    },
  }).visit(program);
  return terms;
}

function textOf({ start, end }: Span, source: string): string {
  return source.slice(start, end);
}
