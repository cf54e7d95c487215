import { spawn } from 'node:child_process';

import { expect } from '@jest/globals';

import { installPlugin } from '../../testbed/build/plugin-bundle.ts';
import { resultOf } from '../../testbed/command-result.ts';
import type { KubectlResult } from '../../testbed/kubectl.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import type { Scene } from '../harness/scene.ts';
import { userEnvironment } from '../plugin/shell.ts';
import { account, rules } from '../plugin/user.ts';

/** With `rules`, the permissions of docs/guides/kubectl-plugin.md. */
const changeRules = [
  { apiGroups: ['apps'], resources: ['statefulsets'], verbs: ['patch'] },
  { apiGroups: [''], resources: ['pods'], verbs: ['delete', 'patch'] },
  { apiGroups: [''], resources: ['pods/eviction'], verbs: ['create'] },
  { apiGroups: [''], resources: ['persistentvolumeclaims'], verbs: ['get'] },
  { apiGroups: ['coordination.k8s.io'], resources: ['leases'], verbs: ['get', 'create', 'patch', 'delete'] },
  { apiGroups: ['policy'], resources: ['poddisruptionbudgets'], verbs: ['get', 'delete'] },
  { apiGroups: ['raftcluster.dev'], resources: ['raftclusters'], verbs: ['list', 'patch'] },
];

interface Running {
  readonly result: Promise<KubectlResult>;
  readonly prints: (text: string) => Promise<unknown>;
  readonly interrupt: () => void;
}

const plugins = new WeakMap<Scene['suite'], Promise<string>>();

/** The folder of the plugin, which is installed once for each suite. */
export function pluginOf({ suite }: Scene): Promise<string> {
  const plugin = plugins.get(suite) ?? installPlugin(suite.bed.run.folder('admin-plugin'));
  plugins.set(suite, plugin);
  return plugin;
}

export async function adminOf(scene: Scene): Promise<Admin> {
  return new Admin(scene, await pluginOf(scene));
}

/** A user who may restart the stores of a scene. */
export class Admin {
  readonly #scene: Scene;
  readonly #plugin: string;
  #kubeconfig: Promise<string> | undefined;

  constructor(scene: Scene, plugin: string) {
    this.#scene = scene;
    this.#plugin = plugin;
  }

  /** kubectl replaces itself with the plugin, so a signal reaches that. */
  async start(line: string): Promise<Running> {
    const { suite, namespace } = this.#scene;
    this.#kubeconfig ??= account(suite, namespace, 'admin', [...Object.values(rules), ...changeRules]);
    const user = userEnvironment(suite.bed, this.#plugin);
    const env = { ...user, KUBECONFIG: await this.#kubeconfig };
    const child = spawn('/bin/sh', ['-c', `exec ${line}`], {
      env,
      cwd: this.#plugin,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.#scene.onCleanup(() => child.kill('SIGKILL'));
    let output = '';
    const result = resultOf(child, 600_000).then((ended) => {
      if (process.env['SHOW']) process.stderr.write(`\n$ ${line}\n${output}[${ended.code}]\n`);
      return ended;
    });
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += String(chunk)));
    const prints = async (text: string) =>
      waitUntil(`"${text}" from \`${line}\``, { timeout: 120_000, interval: 50 }, () => {
        expect(output).toContain(text);
        return true;
      });
    return { result, prints, interrupt: () => child.kill('SIGINT') };
  }

  async run(line: string): Promise<KubectlResult> {
    return (await this.start(line)).result;
  }

  /** Expects this exit code, and this text in the output. */
  async expect(line: string, code: number, text: string | RegExp): Promise<void> {
    const { stdout, stderr, code: actual } = await this.run(line);
    const output = typeof text === 'string' ? expect.stringContaining(text) : expect.stringMatching(text);
    if (code !== 0) expectSafe({ code: actual, output: stdout + stderr }).not.toMatchObject({ code: 0 });
    expect({ code: actual, output: stdout + stderr }).toEqual({ code, output });
  }

  /** The pods that this user has evicted, in order. */
  get evicted(): readonly (string | undefined)[] {
    const { suite, namespace } = this.#scene;
    return suite.bed
      .auditLog()
      .filter(
        ({ user, subresource, status }) =>
          user.endsWith(`${namespace}:admin`) && subresource === 'eviction' && status === 201,
      )
      .map(({ name }) => name);
  }
}
