/** From a new release to a guarded store, and through the operations that the guards cover. */
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

import { expect } from '@jest/globals';

import type { Manifest } from '../../testbed/kube-object.ts';
import type { KubectlResult } from '../../testbed/kubectl.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { expectSafe, throwUnsafe } from '../harness/invariants/unsafe.ts';
import type { Variables } from '../plugin/shell.ts';
import type { User } from '../plugin/user.ts';
import { stepNames } from './chart.ts';
import type { Chart, StepName } from './chart.ts';
import { WatchedPods } from './pods.ts';

interface StatefulSet extends Manifest {
  readonly spec: { readonly replicas: number; readonly updateStrategy?: { readonly type?: string } };
}

const root = fileURLToPath(new URL('../../..', import.meta.url));
const waitOptions = { timeout: 180_000, interval: 1000 };
const operations: ReadonlySet<StepName> = new Set(['drain', 'rollout', 'restart', 'scaleDown']);

/** The commands in the output of `kubectl raft`, which gives each a line of its own. */
export function commandsIn(output: string): readonly string[] {
  return output.match(/(?<=^ +)(?:echo .* \| )?kubectl .*/gm) ?? [];
}

/** The owner of one namespace, with a cluster administrator for `check` and drains. Except for the operations themselves, each command comes from our own output. */
export class Journey {
  readonly user: User;
  readonly chart: Chart;
  readonly pods: WatchedPods;
  /** What `Chart.credentials` returned. */
  flags = '';
  readonly #sets: readonly StatefulSet[];
  #remainingBudget: string | undefined;

  private constructor(user: User, chart: Chart) {
    this.user = user;
    this.chart = chart;
    this.#remainingBudget = chart.budget;
    this.pods = new WatchedPods(user.site.bed.kube, user.namespace);
    this.#sets = chart.manifests.filter((each): each is StatefulSet => each.kind === 'StatefulSet');
  }

  static async take(user: User, chart: Chart, steps = async (journey: Journey) => journey.#takeSteps()): Promise<void> {
    user.allowChanges();
    user.site.bed.agent.ungraceful(user.namespace, false);
    const journey = new Journey(user, chart);
    try {
      await user.apply(chart.manifests);
      await chart.start?.(journey);
      for (const { metadata, spec } of journey.#sets) await user.ready(metadata.name, spec.replicas);
      await steps(journey);
    } catch (error) {
      const { stdout } = await journey.run(`kubectl get pods,pdb; kubectl raft status ${chart.name} -o wide`);
      throw new Error(`The journey stopped in this state:\n${stdout}`, { cause: error });
    } finally {
      await journey.#leave();
    }
  }

  /** `sts/NAME` for every StatefulSet. */
  get targets(): string {
    return this.#sets.map(({ metadata }) => `sts/${metadata.name}`).join(' ');
  }

  get podNames(): readonly string[] {
    return this.#sets.flatMap(({ metadata, spec }) =>
      Array.from({ length: spec.replicas }, (_, ordinal) => `${metadata.name}-${ordinal}`),
    );
  }

  async run(line: string, env: Variables = {}): Promise<KubectlResult> {
    return this.user.run(line, { ...this.user.asOwner, ...env });
  }

  /** Expects exit status 0, and returns the standard output. */
  async succeed(line: string, env: Variables = {}): Promise<string> {
    const result = await this.run(line, env);
    if (result.code !== 0) throw new Error(`\`${line}\` exited with ${result.code}:\n${result.stdout}${result.stderr}`);
    return result.stdout;
  }

  async until(line: string, expected: string | RegExp): Promise<string> {
    return (await this.user.until(line, expected, this.user.asOwner)).stdout;
  }

  /** Repeats `line` until it prints a command that matches `pattern`, and returns that command. */
  async printed(line: string, pattern: RegExp): Promise<string> {
    return waitUntil(`\`${line}\` to print ${pattern}`, waitOptions, async () => {
      const { stdout, stderr } = await this.run(line);
      const command = commandsIn(stdout + stderr).find((each) => pattern.test(each));
      if (command === undefined) throw new Error(stdout + stderr);
      return command;
    });
  }

  async scan(): Promise<void> {
    const { name, voters, credentials } = this.chart;
    const output = await this.until('kubectl raft scan', new RegExp(`^NAME .*\n${name} .*\n(\n|$)`));
    this.flags = (await credentials?.(this, output)) ?? '';
    const counts = `Voters ${voters.length}, live ${voters.length},`;
    await this.until(`kubectl raft status sts/${name} ${this.flags}`, counts);
  }

  async init(): Promise<void> {
    const { name } = this.chart;
    await this.user.site.operator();
    // A pipe would hide the exit status of init.
    const file = `${this.user.namespace}.yaml`;
    await this.succeed(`kubectl raft init sts/${name} ${this.flags} --guards > ${file} && kubectl apply -f ${file}`);
    const members = await this.succeed(`kubectl get raft/${name} -o 'jsonpath={.spec.members[*].statefulSet}'`);
    expect(members.split(' ').toSorted()).toEqual(this.#sets.map(({ metadata }) => metadata.name).toSorted());
    await this.until(`kubectl wait raft/${name} --for=condition=Ready --timeout=10s`, 'condition met');
  }

  /** Follows the fixes of `check` until `isDone` accepts its result. By default, every line must be `ok`. */
  async check(isDone = ({ code, stdout }: KubectlResult) => code === 0 && !/^off /m.test(stdout)): Promise<void> {
    await waitUntil('check to pass', waitOptions, async () => {
      const result = await this.run('kubectl raft check', this.user.asAdmin);
      if (isDone(result)) return true;
      const fixes = commandsIn(result.stdout).filter((each) => /^kubectl (apply -k|label) /.test(each));
      // This can fail while another journey installs the same policies.
      for (const fix of new Set(fixes)) await this.run(`cd ${root} && ${fix}`, this.user.asAdmin);
      if (this.#remainingBudget !== undefined && result.stdout.includes('To use the guard, remove that budget')) {
        // As `helm upgrade` does with the value that the message names.
        await this.succeed(`kubectl delete pdb ${this.#remainingBudget}`);
        this.#remainingBudget = undefined;
      }
      throw new Error(result.stdout);
    });
    expect(this.#remainingBudget).toBeUndefined();
  }

  /** The test bed has one node for all journeys, and schedules the evicted pods on it again. */
  async drain(pods = this.podNames, fewest?: number): Promise<void> {
    const label = `drain=${this.user.namespace}`;
    await this.succeed(`kubectl label pods ${pods.join(' ')} ${label}`);
    const drain = `kubectl drain node-1 --pod-selector=${label} --delete-emptydir-data && kubectl uncordon node-1`;
    await this.replacing(pods, async () => void (await this.succeed(drain, this.user.asAdmin)), fewest);
  }

  async rollout(): Promise<void> {
    await this.replacing(this.podNames, async () => {
      await this.succeed(`kubectl rollout restart ${this.targets}`);
      if (this.#sets.every(({ spec }) => spec.updateStrategy?.type !== 'OnDelete')) return;
      const status = `kubectl raft status sts/${this.chart.name} ${this.flags}`;
      await this.succeed(`${await this.printed(status, /^kubectl raft restart .*--outdated/)} --yes`);
    });
    await this.rolledOut();
  }

  async restart(): Promise<void> {
    const restart = `kubectl raft restart ${this.targets} ${this.flags} --yes`;
    await this.replacing(this.podNames, async () => void (await this.succeed(restart)));
  }

  async scaleDown(): Promise<void> {
    const { name, scaleDown } = this.chart;
    const { statefulSet, replicas, voters } = scaleDown;
    // The last step of docs/guides/protect.md, with the shortest delay.
    const spec = { removal: { mode: 'Automatic', delay: '10s' } };
    await this.succeed(`kubectl patch raft ${name} --type=merge -p '${JSON.stringify({ spec })}'`);
    const votersIn = (set: string) => this.chart.voters.filter((pod) => pod.replace(/-\d+$/, '') === set).length;
    const [largest] = this.#sets.map(({ metadata }) => metadata.name).toSorted((a, b) => votersIn(b) - votersIn(a));
    await this.until(`kubectl scale sts/${largest} --replicas=0 --dry-run=server 2>&1`, 'lowest safe replica count');
    // The guard refuses any scale-down while the status is behind.
    await this.until(`kubectl scale sts/${statefulSet} --replicas=${replicas} 2>&1`, / scaled\n/);
    await this.user.ready(statefulSet, replicas);
    await this.settled(voters);
  }

  /** Expects `operation` to replace these pods, and to keep a quorum of the voters Ready unless `fewest` is lower. */
  async replacing(pods: readonly string[], operation: () => Promise<void>, fewest?: number): Promise<void> {
    const { voters } = this.chart;
    const before = this.pods.ready;
    expect([...before.keys()]).toEqual(expect.arrayContaining([...pods]));
    const seen = await this.pods.fewestDuring(voters, async () =>
      this.attending(async () => {
        await operation();
        await waitUntil(`new pods for ${pods.join(', ')}`, { ...waitOptions, timeout: 300_000 }, () =>
          pods.every((pod) => ![undefined, before.get(pod)].includes(this.pods.ready.get(pod))),
        );
        await this.settled(voters.length);
      }),
    );
    expectSafe(seen).toBeGreaterThanOrEqual(fewest ?? Math.floor(voters.length / 2) + 1);
  }

  /** Waits until the operator reports this many voters, all of them live, and no dead member. */
  async settled(voters: number): Promise<void> {
    const ref = {
      apiVersion: 'raftcluster.dev/v1alpha1',
      kind: 'RaftCluster',
      namespace: this.user.namespace,
      name: this.chart.name,
    };
    await waitUntil(`${voters} live voters`, waitOptions, async () => {
      const { status } = await this.user.site.bed.kube.get<Manifest & { status: { members: readonly object[] } }>(ref);
      expect(status).toMatchObject({ voters, liveVoters: voters });
      for (const member of status.members) expect(member).toMatchObject({ live: true });
      return true;
    });
  }

  /** Waits until the StatefulSet controller, too, has seen the end of a rolling update. */
  async rolledOut(): Promise<void> {
    for (const { metadata, spec } of this.#sets)
      if (spec.updateStrategy?.type !== 'OnDelete') await this.succeed(`kubectl rollout status sts/${metadata.name}`);
  }

  async #takeSteps(): Promise<void> {
    const { steps, data } = this.chart;
    const written: string[] = [];
    for (const step of stepNames) {
      if (data && operations.has(step)) {
        const key = `before-${step.toLowerCase()}`;
        await waitUntil(`the write of ${key}`, waitOptions, async () => data.write(this, key).then(() => true));
        written.push(key);
      }
      await (steps?.[step] ? steps[step](this) : this[step]());
    }
    if (!data) return;
    const read = await waitUntil('the data', waitOptions, async () => data.read(this)).catch(throwUnsafe);
    expectSafe(new Set(read)).toEqual(new Set(written));
  }

  async attending(operation: () => Promise<void>): Promise<void> {
    const { attend } = this.chart;
    const done = new AbortController();
    const attending = (async () => {
      if (!attend) return;
      while (!done.signal.aborted) {
        await attend(this).catch(() => undefined);
        await sleep(waitOptions.interval);
      }
    })();
    await operation().finally(() => done.abort());
    await attending;
  }

  async #leave(): Promise<void> {
    await this.pods.stop();
    this.user.site.bed.agent.ungraceful(this.user.namespace);
    await this.run(`kubectl patch raft ${this.chart.name} --type=merge -p '{"spec":{"deletionGuard":null}}'`);
    await this.user.leave();
  }
}
