import { expect } from '@jest/globals';
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';

import { blocksOf } from '../../../documents/pages.ts';
import { type Pasted, type Terminal, paste } from '../../../documents/paste.ts';
import { kubeconfig } from '../../../testbed/kubeconfig.ts';
import type { Scene } from '../scene.ts';
import { ownerOf } from './owner.ts';

/** Milliseconds for one script. */
const timeout = 300_000;

type Place = Pick<Scene, 'suite' | 'namespace'>;

/** A recovery runbook, whose numbered steps are pasted unchanged. Only the values under "Settings" are the scenario's. */
export class Runbook {
  /** The user's working directory. */
  readonly directory: string;
  readonly #scene: Place;
  readonly #page: string;
  readonly #settings: string;
  readonly #tools: readonly string[];

  /** `settings` are shell assignments, which follow the page's. `tools` are programs on the user's machine. */
  constructor(scene: Place, page: string, settings: string, tools: readonly string[] = []) {
    this.directory = terminalOf(scene).cwd;
    this.#scene = scene;
    this.#page = page;
    this.#settings = `${commandsUnder(page, 'Settings')}${settings}\n`;
    this.#tools = tools;
  }

  /** Pastes these steps, each of which must succeed. Returns their text. */
  async follow(...steps: readonly number[]): Promise<string> {
    for (const step of steps) expectOutcome(await this.#paste(step), 0, `Step ${step} is done.`);
    return steps.map((step) => commandsUnder(this.#page, `${step}. `)).join('');
  }

  /** Pastes a step while `program` fails on the user's machine. The step must fail, and say how to resume. */
  async failAt(step: number, program: string): Promise<void> {
    const broken = join(this.#scene.suite.bed.run.folder('broken', this.#scene.namespace, program), program);
    writeFileSync(broken, '#!/bin/sh\nexit 1\n', { mode: 0o755 });
    expectOutcome(await this.#paste(step, broken), 1, `Step ${step} failed. Fix the cause and paste it again.`);
  }

  async expectFailure(step: number, message: string): Promise<void> {
    expectOutcome(await this.#paste(step), 1, message);
  }

  async expectRefused(...steps: readonly number[]): Promise<void> {
    for (const step of steps) expectOutcome(await this.#paste(step), 1, `Step ${step} was not run.`);
  }

  /** Runs the page's command to go back to an earlier step. */
  async goBackTo(step: number): Promise<void> {
    await runAsUser(this.#scene, `echo ${step} > next-step`);
  }

  #paste(step: number, ...tools: readonly string[]): Promise<Pasted> {
    const text = this.#settings + commandsUnder(this.#page, `${step}. `);
    return paste(text, terminalOf(this.#scene, [...tools, ...this.#tools]));
  }
}

/** Pastes the commands of a section, which must succeed, with the scene's name in place of `etcd`. Returns their text. */
export async function pasteSection(scene: Scene, page: string, section: string): Promise<string> {
  const text = commandsUnder(page, section).replaceAll('statefulset etcd', 'statefulset arc');
  const { cwd, env } = terminalOf(scene);
  const KUBECONFIG = await ownerOf(scene.suite, scene.namespace);
  expectOutcome(await paste(text, { cwd, env: { ...env, KUBECONFIG } }), 0, '');
  return text;
}

/** Runs a scenario's own script as the user. It stops at the first error. */
export async function runAsUser(scene: Place, script: string, tools: readonly string[] = []): Promise<void> {
  const options = { ...terminalOf(scene, tools), timeout, killSignal: 'SIGKILL' } as const;
  await promisify(execFile)('sh', ['-euc', script], options);
}

/** The user's directory, with kubectl set to the scene's namespace. */
function terminalOf({ namespace, suite }: Place, tools: readonly string[] = []): Terminal {
  const { controlPlane, run } = suite.bed;
  const env = {
    PATH: [...[...tools, controlPlane.kubectl].map((tool) => dirname(tool)), process.env['PATH']].join(delimiter),
    HOME: run.folder('home'),
    KUBECONFIG: run.file(`user-of-${namespace}.kubeconfig`, kubeconfig(controlPlane.access, namespace)),
  };
  return { cwd: run.folder('users', namespace), env };
}

/** The one `sh` block under the heading that starts with `heading`. */
function commandsUnder(page: string, heading: string): string {
  const blocks = blocksOf(page).filter(({ language, section }) => language === 'sh' && section.startsWith(heading));
  expect(blocks).toHaveLength(1);
  return blocks.map(({ text }) => text).join('');
}

function expectOutcome(pasted: Pasted, status: number, message: string): void {
  if (pasted.status !== status || !pasted.output.includes(message))
    throw new Error(`expected status ${status} and "${message}", got:\n${pasted.output}`);
}
