import { expect } from '@jest/globals';
import { join } from 'node:path';

import { waitUntil } from '../../../testbed/wait-until.ts';
import { readSnapshots, writeSnapshots } from './golden-file.ts';
import type { Snapshot } from './golden-file.ts';
import { summarizeSnapshot } from './golden-summary.ts';

const isUpdate = process.env['UPDATE_GOLDEN'] === '1';

/** How long the output may take to match, and how long it must be stable before it is recorded. Milliseconds. */
const timeout = 30_000;
const stableFor = 4_000;

/** Scenarios whose output is kept whole: healthy, quorum lost, a removal in flight, and not yet reconciled. */
const keptWhole: ReadonlySet<string> = new Set(['1', '6', '23b', 'kubectl']);

/** The masked output of `kubectl get raft -o wide` and `kubectl describe raft`. */
export interface Output {
  readonly table: string;
  readonly description: string;
}

/** Compares the snapshots of one scenario with the golden files. `UPDATE_GOLDEN=1` records them instead. */
export class Golden {
  readonly #id: string;
  readonly #file: string;
  readonly #expected: readonly Snapshot[];
  readonly #taken: Snapshot[] = [];

  /** The first folder that has snapshots of the scenario is used. */
  constructor(title: string, [folder, ...others]: readonly [string, ...string[]]) {
    this.#id = goldenId(title);
    const name = goldenFileOf(this.#id);
    const snapshotsIn = (file: string) => readSnapshots(file).filter(({ id }) => id === this.#id);
    const files = [folder, ...others].map((path) => join(path, name));
    this.#file = files.find((file) => snapshotsIn(file).length > 0) ?? join(folder, name);
    this.#expected = snapshotsIn(this.#file);
  }

  /** Waits until the output matches the scenario's next snapshot. */
  async show(label: string, read: () => Promise<Output>): Promise<void> {
    const render = async () => renderSnapshot(this.#id, await read());
    const expected = this.#expected[this.#taken.length]?.text;
    let text = '';
    if (isUpdate) text = await stable(label, render);
    else if (expected !== undefined) {
      const matches = async () => unaligned((text = await render())) === unaligned(expected);
      await waitUntil(`the snapshot "${label}"`, { timeout, interval: 500 }, matches).catch(() => undefined);
    }
    this.#taken.push({ id: this.#id, label, text });
    if (!isUpdate) expect(unaligned(`${label}\n${text}`)).toBe(unaligned(`${label}\n${expected ?? missing}`));
  }

  /** Checks that the scenario took every recorded snapshot, or writes the file. */
  end(): void {
    if (this.#taken.length === 0) throw new Error(`scenario ${this.#id} takes no snapshot: call scene.show()`);
    if (isUpdate) writeSnapshots(this.#file, this.#id, this.#taken);
    else expect({ snapshotsNotTaken: this.#expected.slice(this.#taken.length) }).toEqual({ snapshotsNotTaken: [] });
  }
}

const missing = '(not in the golden file: run with UPDATE_GOLDEN=1, and review the diff)';

/** kubectl aligns neighbouring fields, so the findings that a snapshot leaves out still move their values. */
function unaligned(text: string): string {
  return text.replaceAll(/: +/g, ': ');
}

/** The ID that starts a title: `17a` of `17a: DELETE hangs`. The rest of the title can be reworded freely. */
function goldenId(title: string): string {
  const id = /^([\w-]+): /.exec(title)?.[1];
  if (id === undefined) throw new Error(`"${title}" takes snapshots, so it must start with an ID, such as "17a: "`);
  return id;
}

export function goldenFileOf(id: string): string {
  return keptWhole.has(id) ? 'whole.txt' : 'summaries.txt';
}

function renderSnapshot(id: string, { table, description: whole }: Output): string {
  // The findings are the messages as data, and have their own tests in test/membership/diagnose.
  // A cold start depends on whether the pods were Ready before the first reconcile, and has its own tests too.
  // So have the pause of the delay, the stored silence and the deadlines, which change while a snapshot is taken.
  const description = whole
    .replaceAll(' The removal delay is paused meanwhile.', '')
    .replaceAll(/^( +)(?:Silence|Waits):\n(?:\1 .*\n?)*/gm, '')
    .replace(/^ {2}Findings:\n(?: {4}.*\n)*/m, '')
    .replace(/^ {2}Cold Start: +true\n/m, '')
    .trimEnd();
  if (!keptWhole.has(id)) return summarizeSnapshot(table, description);
  return `$ kubectl get raft -o wide\n${table}\n\n$ kubectl describe raft\n${description}`;
}

/** The output once it has stopped changing, so that no transient state is recorded. */
async function stable(label: string, render: () => Promise<string>): Promise<string> {
  let [last, since] = ['', 0];
  return waitUntil(`"${label}" to be stable`, { timeout, interval: 500 }, async () => {
    const text = await render();
    if (text !== last) [last, since] = [text, performance.now()];
    return performance.now() - since >= stableFor && last;
  });
}
