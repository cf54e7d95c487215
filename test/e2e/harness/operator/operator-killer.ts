import { waitUntil } from '../../../testbed/wait-until.ts';
import type { ApiProxy, Write } from './api-proxy.ts';
import { operatorBehind } from './behind-proxy.ts';
import type { SceneOperator } from './operator-process.ts';
import type { Scene } from '../scene.ts';

/** After each kill, the next operator must wait until the recorded request can no longer take effect. */
const waitOptions = { timeout: 600_000, interval: 250 };

/** Kills the operator at the first write of each new step, and starts a replacement. */
export class OperatorKiller {
  readonly #scene: Scene;
  readonly #proxy: ApiProxy;
  readonly #stepIn: (write: Write) => string | undefined;
  readonly #started = new Set<string>();
  #operator: SceneOperator;

  private constructor(
    scene: Scene,
    proxy: ApiProxy,
    stepIn: (write: Write) => string | undefined,
    first: SceneOperator,
  ) {
    this.#scene = scene;
    this.#proxy = proxy;
    this.#stepIn = stepIn;
    this.#operator = first;
  }

  /**
   * Starts the first operator, which runs undisturbed until `killUntil`. `stepIn` returns the step that a write belongs
   * to, if any.
   */
  static async start(
    scene: Scene,
    proxy: ApiProxy,
    stepIn: (write: Write) => string | undefined,
  ): Promise<OperatorKiller> {
    return new OperatorKiller(scene, proxy, stepIn, await operatorBehind(proxy, scene, 'operator-0'));
  }

  /** The steps started so far. An operator was killed at each. */
  get steps(): readonly string[] {
    return [...this.#started];
  }

  /** The last operator keeps running. */
  async killUntil(what: string, isReached: () => boolean | undefined): Promise<void> {
    for (;;) {
      let isHeld = false;
      void this.#proxy.intercept('response', (write) => this.#isFirstOf(write)).then(() => (isHeld = true));
      await waitUntil(`the next step, or ${what}`, waitOptions, () => isHeld || isReached());
      if (!isHeld) break;
      await this.#operator.kill();
      this.#operator = await operatorBehind(this.#proxy, this.#scene, `operator-${this.#started.size}`);
    }
    this.#proxy.disarm();
  }

  #isFirstOf(write: Write): boolean {
    const step = this.#stepIn(write);
    if (step === undefined || this.#started.has(step)) return false;
    this.#started.add(step);
    return true;
  }
}
