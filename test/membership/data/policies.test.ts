import { expect, test } from '@jest/globals';

import { filesPolicy } from '../../../src/membership/data/files.ts';
import { shardsPolicy } from '../../../src/membership/data/shards.ts';
import type { PodFacts } from '../../../src/membership/model/observation.ts';
import type { FinishedRemoval } from '../../../src/membership/model/records.ts';
import { memberTargets } from '../../../src/membership/state/target.ts';
import { cluster } from '../cluster.ts';

const healthy = () => cluster().set('arc').voters(3);

test('a pod with shards on a PVC may be restarted', () => {
  const pod = { name: 'arc-2' } as PodFacts;
  expect(shardsPolicy(() => 'destroys').stopRisks(pod, false, healthy().context())).toEqual([]);
});

test('the files of a voter that was removed late expire from the recorded end, and a non-voter has none', () => {
  const context = healthy()
    .responds('arc-0', { mayHoldUnpublished: new Set(['arc-1']) })
    .context();
  const expiryOf = (late: Partial<FinishedRemoval>) => filesPolicy.expiryOf('arc-3', context, late as FinishedRemoval);
  const finishedAt = '2027-01-30T12:00:00Z';
  expect(expiryOf({ finishedAt })).toBe(Date.parse(finishedAt));
  expect(expiryOf({ finishedAt: 'unreadable' })).toBe(context.now.wall);
  expect(expiryOf({ finishedAt, suffrage: 'Nonvoter' })).toBeUndefined();
});

test('the removal of a member whose shards are unknown is a risk', () => {
  const context = healthy().scale('arc', 2).context();
  const risks = memberTargets(context).map((target) => shardsPolicy(() => 'destroys').removalRisk(target, context));
  expect(risks.at(-1)).toContain('arc-2');
});
