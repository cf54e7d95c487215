import { expect } from '@jest/globals';
import { execFile } from 'node:child_process';
import { delimiter, dirname } from 'node:path';
import { promisify } from 'node:util';

import { blocksOf } from '../../documents/pages.ts';
import type { Block } from '../../documents/pages.ts';
import { kubeconfig } from '../../testbed/kubeconfig.ts';
import type { Scene } from './scene.ts';

/** Milliseconds for one shell. */
const patience = 300_000;

/** A recovery runbook, whose `sh` blocks run unchanged and in order. Only the values under "Settings" are the scenario's. */
export class Runbook {
  readonly #scene: Scene;
  readonly #settings: string;
  readonly #tools: readonly string[];
  #remaining: readonly Block[];

  /** `settings` are shell assignments, which follow the page's. `tools` are programs on the user's machine. */
  constructor(scene: Scene, page: string, settings: string, tools: readonly string[] = []) {
    const [first, ...steps] = blocksOf(page).filter(({ language }) => language === 'sh');
    expect(first?.section).toBe('Settings');
    this.#scene = scene;
    this.#settings = `${first?.text}\n${settings}`;
    this.#tools = tools;
    this.#remaining = steps;
  }

  /** Runs the remaining blocks in one shell, up to the section `before` or to the end. Returns the script. */
  async follow(before?: string): Promise<string> {
    const end = before === undefined ? Infinity : this.#remaining.findIndex(({ section }) => section === before);
    expect(end).toBeGreaterThan(0);
    const script = [this.#settings, ...this.#remaining.slice(0, end).map(({ text }) => text)].join('\n');
    this.#remaining = this.#remaining.slice(end);
    await runAsUser(this.#scene, script, this.#tools);
    return script;
  }
}

/** Runs a script in the user's directory, with kubectl set to the scene's namespace. It stops at the first error. */
export async function runAsUser(
  { namespace, suite }: Scene,
  script: string,
  tools: readonly string[] = [],
): Promise<void> {
  const { controlPlane, run } = suite.bed;
  const env = {
    PATH: [...[controlPlane.kubectl, ...tools].map((tool) => dirname(tool)), process.env['PATH']].join(delimiter),
    HOME: run.folder('home'),
    KUBECONFIG: run.file(`user-of-${namespace}.kubeconfig`, kubeconfig(controlPlane.access, namespace)),
  };
  const options = { cwd: run.folder('users', namespace), env, timeout: patience, killSignal: 'SIGKILL' } as const;
  await promisify(execFile)('sh', ['-euc', script], options);
}
