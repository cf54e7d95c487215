import { createHash } from 'node:crypto';

import { parseSync, Visitor } from 'oxc-parser';
import type { Node, Span } from 'oxc-parser';

/** Three words, or the end of a sentence. A value such as `not live` is neither. */
const prose = /[A-Za-z\0]+,? [a-z\0]+,? [A-Za-z\0]|[a-z\0] [a-z]+[.:]( |$)|^[A-Z][a-z]+\.$/;

/** A plain word. It is not part of a flag, a path, a field, a placeholder or an escape sequence. */
const word = /(?<![\w\\/.<{[-])[A-Za-z][a-z]*(?![\w/=>}\]-]|\.\w)/g;

/** These read what a store, Kubernetes or Node.js says, and have to know their words. */
const readsForeignText = /^src\/(stores|kube|http|messaging)\//;

/** The source with other letters in each sentence. Equal sentences in different places no longer match. */
export function reworded(path: string, source: string): string {
  let result = source;
  for (const { start, end } of sentencesIn(path, source)) {
    const letters = createHash('shake256', { outputLength: end - start })
      .update(`${path}:${start}`)
      .digest();
    const nonsense = source
      .slice(start, end)
      .replaceAll(word, (found, at: number) =>
        String.fromCodePoint(...letters.subarray(at, at + found.length).map((byte) => 97 + (byte % 26))),
      );
    result = result.slice(0, start) + nonsense + result.slice(end);
  }
  return result;
}

function sentencesIn(path: string, source: string): readonly Span[] {
  const found: Span[] = [];
  const patterns: Span[] = [];
  const searchesFor = (...nodes: readonly Node[]) => readsForeignText.test(path) && patterns.push(...nodes);
  new Visitor({
    Literal(node) {
      if (typeof node.value === 'string' && prose.test(node.value)) found.push(node);
    },
    TemplateLiteral({ quasis }) {
      if (!prose.test(quasis.map(({ value }) => value.raw).join('\0'))) return;
      // The span of an element includes its opening delimiter.
      found.push(...quasis.map(({ start, value }) => ({ start: start + 1, end: start + 1 + value.raw.length })));
    },
    CallExpression({ callee, arguments: values }) {
      const method =
        callee.type === 'MemberExpression' && callee.property.type === 'Identifier' && callee.property.name;
      if (method === 'includes' || method === 'startsWith' || method === 'endsWith') searchesFor(...values);
    },
    // A driver also looks its store's errors up in tables: `[[error, value], …]`.
    ArrayExpression({ elements }) {
      if (!path.startsWith('src/stores/')) return;
      for (const entry of elements) {
        const key = entry?.type === 'ArrayExpression' && entry.elements.length === 2 && entry.elements[0];
        if (key) searchesFor(key);
      }
    },
    BinaryExpression({ operator, right }) {
      if (operator === '===' || operator === '!==') searchesFor(right);
    },
  }).visit(parseSync(path, source).program);
  return found.filter(({ start }) => !patterns.some((pattern) => pattern.start === start));
}
