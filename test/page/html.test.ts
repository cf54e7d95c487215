import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { html } from '../../src/page/html.ts';

fc.configureGlobal({ seed: 1 });

test('text is escaped, in elements and in attributes', () => {
  expect(html`<a title="${`"'<&>`}">${'<script>'}</a>`.text).toBe(
    '<a title="&quot;&#39;&lt;&amp;&gt;">&lt;script&gt;</a>',
  );
});

test('HTML is kept, lists are concatenated, and empty values render as nothing', () => {
  const item = html`<b>${1}</b>`;
  expect(html`${[item, ['<', item]]}${undefined}${false}`.text).toBe('<b>1</b>&lt;<b>1</b>');
});

test('backslashes are kept in templates and in values', () => {
  expect(html`a${'\\n'}b`.text).toBe('a\\nb');
});

test('no value can open or close an element or attribute', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'binary' }), (value) => {
      expect(html`${value}`.text).not.toMatch(/[<>"']|&(?!(amp|lt|gt|quot|#39);)/);
    }),
  );
});

test('no value adds a control or format character', async () => {
  const unit = fc.oneof(
    fc.constantFrom('\x1B', '\x9B', '\u202E', '\u2066'),
    fc.string({ unit: 'binary', maxLength: 1 }),
  );
  await fc.assert(fc.property(fc.string({ unit }), (value) => !/[\p{Cc}\p{Cf}]/u.test(html`${[value]}`.text)));
});

test.each([
  ['U+202E, which reverses the text after it', '\u202E'],
  ['a zero-width space', '\u200B'],
  ['a line separator', '\u2028'],
  ['a null character', '\0'],
  ['half a surrogate pair', '\uD800'],
])('%s is made visible', (_, character) => {
  expect(html`arc${character}-0`.text).toBe('arc\u{FFFD}-0');
});
