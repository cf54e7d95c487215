import { join } from 'node:path';

import { expect, test } from '@jest/globals';

import { readSnapshots } from './golden-file.ts';
import { goldenFolder } from './golden-folder.ts';
import { summarizeSnapshot } from './golden-summary.ts';

const outputs = readSnapshots(join(goldenFolder, 'whole.txt')).map(({ id, text }) => {
  const [, table = '', description = ''] = text.split(/\n*\$ kubectl .*\n/);
  return { id, table, description };
});

test.each(outputs)('a change to any status value of snapshot $id changes its summary', ({ table, description }) => {
  const summary = summarizeSnapshot(table, description);
  const lines = description.split('\n');
  const status = lines.indexOf('Status:');
  const isMasked = /: +<\w+>$/;
  const isInTable = /^ {2}(Fault Tolerance|Live Voters|Voters):/;
  const values = [...lines.entries()].filter(
    ([index, line]) => index > status && /: +\S/.test(line) && !isMasked.test(line) && !isInTable.test(line),
  );
  const unnoticed = values.filter(
    ([index, line]) => summarizeSnapshot(table, lines.with(index, `${line}0`).join('\n')) === summary,
  );
  expect(values).not.toEqual([]);
  expect(unnoticed).toEqual([]);
});

test.each(outputs)('a change to any table cell of snapshot $id changes its summary', ({ table, description }) => {
  const summary = summarizeSnapshot(table, description);
  const cells = [...table.matchAll(/(?<= {3})\S+/g)].filter(
    ({ 0: cell, index }) => index > table.indexOf('\n') && cell !== '<age>',
  );
  const unnoticed = cells.filter(
    ({ index }) => summarizeSnapshot(`${table.slice(0, index)}#${table.slice(index + 1)}`, description) === summary,
  );
  expect(cells).not.toEqual([]);
  expect(unnoticed.flat()).toEqual([]);
});

test('a normal condition is left out only if it is present', () => {
  const [{ table, description } = { table: '', description: '' }] = outputs;
  const without = description.replace(/(^ {4}.*\n){5} {4}Type: +RemovalBlocked\n/m, '');
  expect(summarizeSnapshot(table, description)).not.toContain('RemovalBlocked');
  expect(summarizeSnapshot(table, without)).toContain('RemovalBlocked is missing');
});
