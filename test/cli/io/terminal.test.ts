import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { parse } from 'yaml';

import { escapeText, table } from '../../../src/cli/io/terminal.ts';
import { screen } from '../report/screen.ts';

const seeded = { seed: 1, numRuns: 300 };
const pieces = [
  '\x1B[2J',
  '\x1B]0;x\x07',
  '\x9B',
  '\r',
  '\n',
  '\n---\n',
  '\u2028',
  '\u202E',
  '\x7F',
  '\uD800',
  ': ',
  ' #',
  '"',
  "'",
  '*a',
  '!!x',
  '- ',
];
const words = fc.constantFrom(
  'on',
  'no',
  'y',
  'null',
  '~',
  '1e3',
  '0o17',
  '017',
  '1_000',
  '1:30',
  '2027-01-31',
  '{pod}',
);
const hostile = fc.oneof(
  words,
  fc.string({ unit: fc.oneof(fc.constantFrom(...pieces), fc.string({ unit: 'binary', maxLength: 2 })) }),
);
const control = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/u;

test('text from the cluster adds no control character and no line to any output', async () => {
  await fc.assert(
    fc.property(hostile, (text) => {
      const { terminal, written } = screen();
      terminal.print([text, [text, { text, tone: 'findings' }], ...table([[text, text]])]);
      terminal.note(text);
      terminal.error(text);
      const lines = (written.out + written.err).split('\n');
      expect(lines).toHaveLength(6);
      expect(lines.join('')).not.toMatch(control);
    }),
    seeded,
  );
});

test('text from the cluster stays one string in JSON, and in YAML 1.1 and 1.2', async () => {
  await fc.assert(
    fc.property(hostile, (text) => {
      const [json, yaml] = (['json', 'yaml'] as const).map((format) => {
        const { terminal, written } = screen();
        terminal.printData({ name: text, items: [text] }, format);
        expect(written.out.replaceAll('\n', '')).not.toMatch(control);
        return written.out;
      });
      const expected = { name: escapeText(text), items: [escapeText(text)] };
      const read = [
        JSON.parse(json ?? ''),
        parse(yaml ?? '', { version: '1.1' }),
        parse(yaml ?? '', { version: '1.2' }),
      ];
      expect(read).toEqual([expected, expected, expected]);
    }),
    seeded,
  );
});

test.each([
  [{ isTTY: true }, '\x1B[31mdead\x1B[39m\n'],
  [{ isTTY: true, env: { NO_COLOR: '' } }, '\x1B[31mdead\x1B[39m\n'],
  [{ isTTY: true, env: { NO_COLOR: '1' } }, 'dead\n'],
  [{ isTTY: true, env: { TERM: 'dumb' } }, 'dead\n'],
  [{ isTTY: false }, 'dead\n'],
])('colour with %j', (options, expected) => {
  const { terminal, written } = screen(options);
  terminal.print([{ text: 'dead', tone: 'findings' }]);
  expect(written.out).toBe(expected);
});

test.each([
  [true, '\r\x1B[K1 of 2\r\x1B[Knote\n\r\x1B[K1 of 2\r\x1B[K'],
  [false, 'note\n'],
])('progress is shown only on a terminal (%s), and is erased before other output', (isTTY, expected) => {
  const { terminal, written } = screen({ isTTY });
  terminal.progress('1 of 2');
  terminal.note('note');
  terminal.print(['result']);
  expect(written).toEqual({ err: expected, out: 'result\n' });
});
