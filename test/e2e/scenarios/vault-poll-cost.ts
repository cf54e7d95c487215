import { expect } from '@jest/globals';
import { readFileSync } from 'node:fs';

import { waitUntil } from '../../testbed/wait-until.ts';
import { scenario } from '../harness/scenario.ts';
import { asVault } from '../harness/stores/vault-store.ts';

const page = new URL('../../../docs/stores/vault.md', import.meta.url);
/** Polls are 10 s apart, and one has ended after this long without a request. Milliseconds. */
const quiet = 3_000;

/** Measures five polls of an idle cluster, and uses the minimum, because a busy machine may cause repeated reads. */
export const pollCost = scenario(
  'cost: a poll adds the documented number of log entries and audit lines',
  async (scene) => {
    const store = asVault((await scene.healthy(3)).store);
    await store.stopWriting();
    const active = store.at(await store.leader());
    const file_path = scene.suite.bed.run.file(`audit-${scene.namespace}.jsonl`);
    await active.call('POST', 'sys/audit/file', { type: 'file', options: { file_path } });
    const totals = async () => ({
      entries: (await active.call<{ raft_applied_index: number }>('GET', 'sys/leader')).raft_applied_index,
      lines: readFileSync(file_path, 'utf8').split('\n').length,
    });

    const afterNextPoll = async () => {
      const since = Date.now();
      await waitUntil('a poll to end', { timeout: 60_000, interval: 250 }, () => {
        const last = scene.requests.at(-1)?.at ?? 0;
        return last > since && Date.now() - last > quiet;
      });
      return totals();
    };

    const polls: { readonly entries: number; readonly lines: number }[] = [];
    for (let before = await afterNextPoll(); polls.length < 5;) {
      const after = await afterNextPoll();
      polls.push({ entries: after.entries - before.entries, lines: after.lines - before.lines });
      before = after;
    }
    const [entries, lines] = [
      Math.min(...polls.map((each) => each.entries)),
      Math.min(...polls.map((each) => each.lines)),
    ];
    expect(readFileSync(page, 'utf8')).toContain(`three pods adds ${entries} Raft log entry and ${lines} audit lines`);
  },
);
