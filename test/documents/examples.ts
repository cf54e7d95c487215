import assert from 'node:assert/strict';

import { waitUntil } from '../testbed/wait-until.ts';
import { exampleTests } from './page-tests.ts';
import type { Reader } from './reader.ts';
import { type Example, examplesOf, isShown } from './transcript.ts';

/** Runs the `console` examples of one test's pages. It continues after a wrong output, so that one run reports them all. */
export class Examples {
  readonly #reader: Reader;
  readonly #remaining: Example[];
  readonly #wrong: string[] = [];

  constructor(reader: Reader, testFile: string) {
    this.#reader = reader;
    this.#remaining = Object.keys(exampleTests)
      .filter((page) => exampleTests[page] === testFile)
      .flatMap(examplesOf);
  }

  /** Runs the page's next example once. */
  async once(page: string, varying?: RegExp): Promise<void> {
    const example = this.#next(page);
    this.#compare(example, await this.#reader.outputOf(example.command), varying);
  }

  /** Repeats the page's next example, which must change nothing, until the cluster has reached the state that it shows. */
  async eventually(page: string, varying?: RegExp): Promise<void> {
    const example = this.#next(page);
    let printed = '';
    await waitUntil(example.command, { timeout: 40_000, interval: 1_000 }, async () => {
      printed = await this.#reader.outputOf(example.command);
      return isShown(example.shown, printed, varying);
    }).catch(() => undefined);
    this.#compare(example, printed, varying);
  }

  assertAllTrue(): void {
    assert.deepEqual(this.#remaining, [], 'no test runs these examples');
    assert.deepEqual(this.#wrong, [], 'these examples print something else than their page shows: see above');
  }

  #next(page: string): Example {
    const index = this.#remaining.findIndex((example) => example.page === page);
    const example = this.#remaining[index];
    assert.ok(example, `${page} has no further example`);
    this.#remaining.splice(index, 1);
    return example;
  }

  #compare({ page, command, shown }: Example, printed: string, varying?: RegExp): void {
    if (isShown(shown, printed, varying)) return;
    console.error(`${page} shows:\n$ ${command}\n${shown}\nThe command printed:\n${printed}`);
    this.#wrong.push(`${page}: ${command}`);
  }
}
