/** Markdown is also read as text, where padding and long cells push a row far beyond the screen. */
import { expect, test } from '@jest/globals';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const root = join(import.meta.dirname, '..', '..');
const pages = globSync(['*.md', '{.github,bench,charts,config,docs,scripts,src,test}/**/*.md'], {
  cwd: root,
  exclude: ['**/node_modules'],
});
const cells = pages.flatMap((page) => cellsOf(readFileSync(join(root, page), 'utf8')).map((cell) => ({ page, cell })));

/** More words than this are a paragraph, which belongs in a list or below the table. */
const maxWords = 40;

test('no table is padded', () => {
  expect(cells.length).toBeGreaterThan(0);
  expect(cells.filter(({ cell }) => isPadded(cell))).toEqual([]);
});

test('no cell holds a paragraph', () => {
  expect(cells.filter(({ cell }) => cell.trim().split(/\s+/).length > maxWords)).toEqual([]);
});

test.each([
  ['| a | b |\n| --- | ---: |\n|  | c \\|  d |', []],
  ['  | a  | b |', [' a  ']],
  ['|   a | b |', ['   a ']],
  ['| ----- | --- |', [' ----- ']],
  ['```text\n| a   | b |\n```', []],
])('finds the padding in %j', (text, padded) => {
  expect(cellsOf(text).filter(isPadded)).toEqual(padded);
});

function cellsOf(text: string): readonly string[] {
  const rows = text.replaceAll(/^ *```.*?^ *```/gms, '').match(/^ *\|.*\|$/gm) ?? [];
  return rows.flatMap((row) => row.split(/(?<!\\)\|/).slice(1, -1));
}

function isPadded(cell: string): boolean {
  return cell.length > cell.trim().length + 2 || /^ ?:?-{4,}:? ?$/.test(cell);
}
