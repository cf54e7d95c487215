import { expect } from '@jest/globals';

import { installPlugin } from '../../../testbed/build/plugin-bundle.ts';
import { waitUntil } from '../../../testbed/wait-until.ts';
import { shell, userEnvironment, type Variables } from '../../plugin/shell.ts';
import type { Scene } from '../scene.ts';
import { ownerOf } from './owner.ts';

interface Screen {
  readonly commands: readonly string[];
}

/** A user who reads only the default screen of `kubectl raft status`, on a terminal of 80×24, and runs its commands. */
export class ScreenUser {
  readonly #env: Variables;

  private constructor(env: Variables) {
    this.#env = env;
  }

  static async in({ suite: { bed }, namespace }: Scene): Promise<ScreenUser> {
    const folder = await installPlugin(bed.run.folder('plugin', namespace));
    const config = await ownerOf({ bed }, namespace);
    return new ScreenUser({ ...userEnvironment(bed, folder), COLUMNS: '80', KUBECONFIG: config });
  }

  /** Waits for a screen whose words match. */
  async read(target: string, expected: RegExp, timeout = 60_000): Promise<Screen> {
    let last = '';
    const output = await waitUntil(`${expected.source} on the screen`, { timeout, interval: 2000 }, async () => {
      const { stdout, stderr } = await shell(`kubectl raft status ${target}`, this.#env);
      if (process.env['SHOW'] && stdout !== last) process.stderr.write(`\n$ kubectl raft status ${target}\n${stdout}`);
      last = stdout;
      if (expected.test(wordsOf(stdout))) return stdout;
      throw new Error(stdout + stderr);
    });
    const lines = output.trimEnd().split('\n');
    expect(lines.reduce((rows, line) => rows + Math.max(Math.ceil(line.length / 80), 1), 0)).toBeLessThanOrEqual(24);
    return { commands: output.replaceAll(/\\\n */g, '').match(/(?<=^ {4})(?:kubectl|etcdctl) .*/gm) ?? [] };
  }

  /** Each command must succeed. Returns what they printed. */
  async run(...commands: readonly string[]): Promise<string> {
    let output = '';
    for (const command of commands) {
      const result = await shell(command, this.#env, 300_000);
      if (process.env['SHOW']) process.stderr.write(`\n$ ${command}\n${result.stdout}${result.stderr}`);
      expect({ command, ...result }).toMatchObject({ code: 0 });
      output += result.stdout + result.stderr;
    }
    return output;
  }
}

function wordsOf(output: string): string {
  return output.replaceAll(/\s+/g, ' ');
}
