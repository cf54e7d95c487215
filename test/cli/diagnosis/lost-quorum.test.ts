import { expect, test } from '@jest/globals';

import { screenText } from '../../../src/cli/report/screen.ts';
import { BrokenStore } from '../fakes/broken-store.ts';
import { screen } from '../report/screen.ts';

test.each([
  [3, 1, 'with'],
  [7, 1, 'without'],
])('after %d→%d, one screen has the check and the command that restores quorum, %s the table', (from, to, table) => {
  const store = new BrokenStore({ type: 'Etcd', sets: { 'milvus-etcd': from } });
  store.world.scale('milvus-etcd', to).leader(undefined);
  const { terminal, written } = screen({ isTTY: true, env: { NO_COLOR: '1', TERM: 'dumb' } });
  terminal.print(screenText(store.reportOn('StatefulSet'), 0, (lines) => terminal.fits(lines)));
  expect(written.out.trimEnd().split('\n').length).toBeLessThan(24);
  expect(written.out.match(/(?<=^ {4}).*/gm)).toEqual([
    'kubectl get pvc -n db',
    `kubectl scale statefulset/milvus-etcd -n db --replicas=${from}`,
  ]);
  expect(/^MEMBER /m.test(written.out)).toBe(table === 'with');
});
