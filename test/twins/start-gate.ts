import { setTimeout as sleep } from 'node:timers/promises';

import type { KubeClient } from '../testbed/kube-client.ts';

/** Milliseconds. */
const INTERVAL = 500;
const PROMPT = 150;
/** A seed starts after `prompt` prompt responses in a row, or else after the last sample. */
const SAMPLES = { prompt: 5, most: 40 };

/** Starts seeds one by one while the API server keeps up. A starved operator cannot act, which would hide its faults. */
export class StartGate {
  readonly #kube: KubeClient;
  readonly #samples: typeof SAMPLES;
  #turn = Promise.resolve();

  constructor(kube: KubeClient, samples = SAMPLES) {
    this.#samples = samples;
    this.#kube = kube;
  }

  pass(): Promise<void> {
    return (this.#turn = this.#turn.then(() => this.#awaitCapacity()));
  }

  async #awaitCapacity(): Promise<void> {
    let streak = 0;
    for (let sample = 0; sample < this.#samples.most && streak < this.#samples.prompt; sample++) {
      await sleep(INTERVAL);
      const sentAt = performance.now();
      const found = await this.#kube
        .get({ apiVersion: 'v1', kind: 'Namespace', name: 'default' })
        .catch(() => undefined);
      streak = found && performance.now() - sentAt < PROMPT ? streak + 1 : 0;
    }
  }
}
