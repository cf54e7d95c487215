import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { VaultNode } from '../../../testbed/vault-node.ts';
import { waitUntil } from '../../../testbed/wait-until.ts';
import { measurePause } from './measure-pause.ts';
import { repeated } from './repeated.ts';
import type { Scene } from '../scene.ts';

/** Between two writes. Milliseconds. */
const pause = 500;

/** A client that keeps writing new secrets through every running pod in turn, and remembers which were acknowledged. */
export class VaultSecrets {
  readonly #nodes: () => readonly VaultNode[];
  readonly #acknowledged: number[] = [];
  #tries = 0;
  /** Stops writing. */
  readonly stop: () => Promise<void>;

  constructor(scene: Pick<Scene, 'onCleanup'>, nodes: () => readonly VaultNode[]) {
    this.#nodes = nodes;
    this.stop = repeated(scene, async () => {
      await sleep(pause);
      await this.write();
    });
  }

  async write(): Promise<void> {
    const number = this.#tries++;
    await this.#node(number).call('POST', `secret/${number}`, { value: `value ${number}` });
    this.#acknowledged.push(number);
  }

  /** See `measurePause`. The result also has the number of all acknowledged writes. */
  measurePause(scene: Pick<Scene, 'onCleanup'>): () => Promise<{ readonly longest: number; readonly count: number }> {
    const stop = measurePause(scene, () => this.write());
    return async () => ({ longest: await stop(), count: this.#acknowledged.length });
  }

  /** Stops writing, and fails unless every acknowledged secret reads back. */
  async verify(): Promise<void> {
    await this.stop();
    assert.ok(this.#acknowledged.length > 0, 'Vault acknowledged no write');
    let turn = 0;
    const values = await waitUntil('every secret to be readable', { timeout: 60_000, interval: 250 }, async () => {
      const node = this.#node(turn++);
      const read: string[] = [];
      for (const number of this.#acknowledged)
        read.push((await node.call<{ data: { value: string } }>('GET', `secret/${number}`)).data.value);
      return read;
    });
    assert.deepEqual(
      values,
      this.#acknowledged.map((number) => `value ${number}`),
    );
  }

  #node(turn: number): VaultNode {
    const nodes = this.#nodes();
    const node = nodes[turn % nodes.length];
    if (!node) throw new Error('no pod is running');
    return node;
  }
}
