import { expect, test } from '@jest/globals';

import { screenText } from '../../../src/cli/report/screen.ts';
import { BrokenStore } from '../fakes/broken-store.ts';
import { screen } from './screen.ts';

const [writer, reader, compactor] = ['arc-enterprise-writer', 'arc-enterprise-reader', 'arc-enterprise-compactor'];

/** Arc's default chart while a reader leads. The writer, which is the only seed, has this revision. */
function screenOf(revision: string, failure: 'unauthorized' | 'timeout'): string {
  const sets = { [writer]: 1, [reader]: 2, [compactor]: 1 };
  const store = new BrokenStore({ type: 'Arc', sets, outside: compactor });
  const seeds = [`${writer}-0.${writer}-headless.db.svc.cluster.local:9100`];
  for (const [set, replicas] of Object.entries(sets))
    store.world.set(set, { replicas, seeds, claims: ['data'], revision: set === writer ? revision : 'old' });
  for (const pod of store.pods) store.world.pod(pod, { revision: 'old', ready: true });
  store.world.leader(`${reader}-0`);
  store.fail(`${compactor}-0`, failure, 'no valid response');
  const { terminal, written } = screen({ isTTY: true, env: { NO_COLOR: '1', TERM: 'dumb' } });
  const lines = screenText(store.reportOn('RaftCluster'), 0, (each) => terminal.fits(each));
  expect(terminal.fits(lines)).toBe(true);
  terminal.print(lines);
  return written.out;
}

test.each(['unauthorized', 'timeout'] as const)(
  'the step for a held rollout wins over the log of a pod that never joins (%s)',
  (failure) => {
    const out = screenOf('new', failure);
    expect(out).toContain('its own only seed');
    expect(out.match(/^ {4}.*/gm)).toEqual([expect.stringContaining(`${reader}-0`)]);
  },
);

test('that log is the next step if nothing else has one', () =>
  expect(screenOf('old', 'timeout')).toContain(`kubectl logs -n db ${compactor}-0`));
