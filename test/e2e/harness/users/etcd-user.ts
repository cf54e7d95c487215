import { expect } from '@jest/globals';
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';

import type { RaftClusterStatus } from '../../../../src/api/raftcluster.ts';
import { deletionsOwedBy, deletingCommandsIn } from '../../../documents/deleting-commands.ts';
import type { AdviceTest } from '../../../documents/deleting-commands.ts';
import { blocksOf } from '../../../documents/pages.ts';
import { buildEtcd } from '../../../testbed/build/etcd.ts';
import { ETCD_PORTS } from '../../../testbed/etcd-cluster.ts';
import { kubeconfig } from '../../../testbed/kubeconfig.ts';
import type { Pod } from '../../../testbed/node-agent/pod.ts';
import { waitUntil } from '../../../testbed/wait-until.ts';
import { expectSafe } from '../invariants/unsafe.ts';
import { AcknowledgedWrites } from '../traffic/acknowledged-writes.ts';
import { etcdVersion } from '../run/etcd-version.ts';
import { raftClusters } from '../invariants/histories.ts';
import type { RaftClusterObject } from '../invariants/histories.ts';
import type { Scene } from '../scene.ts';
import type { Store } from '../stores/store.ts';

/** Keys written before a scenario changes anything. More are written until it ends. */
const initialKeys = 500;

/** A user who has data in etcd, keeps writing, and does exactly what the status or a page says. */
export class EtcdUser {
  readonly #scene: Scene;
  readonly #store: Store;
  readonly #writes: AcknowledgedWrites;
  /** Each command that succeeded, with its source: `status` or a page. */
  readonly #ran: { readonly source: string; readonly command: string }[] = [];

  private constructor(scene: Scene, store: Store, others: readonly Store[]) {
    this.#scene = scene;
    this.#store = store;
    this.#writes = new AcknowledgedWrites(scene, {
      get running() {
        return [store, ...others].flatMap(({ running }) => running);
      },
    });
  }

  /** `others` are further StatefulSets of the same etcd cluster, which are written to and read back too. */
  static async withData(scene: Scene, store: Store, ...others: readonly Store[]): Promise<EtcdUser> {
    const user = new EtcdUser(scene, store, others);
    await user.#writes.reach(initialKeys);
    return user;
  }

  get commands(): readonly string[] {
    return this.#ran.map(({ command }) => command);
  }

  /** Follows every instruction in the status, each once, until the cluster has this many live voters. */
  async followStatus(voters: number): Promise<void> {
    const done = new Set<string>();
    const aMinuteLater = performance.now() + 60_000;
    await waitUntil(`the advice to lead to ${voters} live voters`, { timeout: 180_000, interval: 500 }, async () => {
      const status = await this.#status();
      if (status.voters === voters && status.liveVoters === voters) return true;
      for (const message of messagesIn(status)) {
        await this.#editTemplate(message);
        const due = this.#applicable(message, performance.now() >= aMinuteLater);
        for (const command of commandsIn(due)) {
          if (done.has(command)) continue;
          await this.run(command, 'status').catch((error: unknown) => {
            // The wait hides this error if the cluster recovers anyway.
            console.log(`${command} failed:`, error);
            throw error;
          });
          done.add(command);
        }
      }
      return false;
    });
  }

  /** Runs the commands of a page's section. `names` replaces the page's example names. */
  async followPage(page: string, section: string, names: Readonly<Record<string, string>>): Promise<void> {
    const blocks = blocksOf(page).filter((block) => block.section === section && block.language === 'sh');
    if (blocks.length === 0) throw new Error(`${page} has no commands under "${section}"`);
    const script = Object.entries({ 'raft etcd': 'raft arc', ...names }).reduce(
      (text, [example, name]) => text.replaceAll(example, name),
      blocks.map(({ text }) => text).join('\n'),
    );
    // The test bed has no kubelet API, so `logs` is skipped and `exec` runs on the host.
    await this.run(script.replaceAll(/^kubectl logs .*$/gm, '').replaceAll(/kubectl exec \S+ -- /g, ''), page);
  }

  /** Runs a script with kubectl set to the scene's namespace, and etcdctl to the leader. */
  async run(script: string, source = 'scenario'): Promise<void> {
    const { namespace, suite } = this.#scene;
    const { controlPlane, run } = suite.bed;
    const address = await this.#leaderAddress();
    const etcd = await buildEtcd(etcdVersion, () => undefined);
    const env = {
      PATH: [dirname(controlPlane.kubectl), dirname(etcd), process.env['PATH']].join(':'),
      HOME: run.folder('home'),
      KUBECONFIG: run.file(`user-of-${namespace}.kubeconfig`, kubeconfig(controlPlane.access, namespace)),
      ETCDCTL_ENDPOINTS: `http://${address}:${ETCD_PORTS.client}`,
    };
    await promisify(execFile)('sh', ['-euc', script], { env, timeout: 120_000, killSignal: 'SIGKILL' });
    this.note(script, source);
  }

  /** Records a script that succeeded. */
  note(script: string, source: string): void {
    this.#ran.push({ source, command: script });
  }

  /** Resolves when further writes have been acknowledged. */
  async writesMore(): Promise<void> {
    await this.#writes.more(20);
  }

  /** Resolves when every member has applied every acknowledged write. */
  async stopWriting(): Promise<void> {
    await this.#writes.end();
  }

  /** What `kubectl logs` would show, including earlier runs. */
  logOf(pod: string): string {
    const { suite, namespace } = this.#scene;
    const uid = suite.bed.agent.pods.findLast(({ key }) => key === this.#store.pod(pod))?.uid;
    return readFileSync(join(suite.bed.run.folder('logs', namespace), `${pod}-${uid}.log`), 'utf8');
  }

  /**
   * Expects that every member has every acknowledged write, and that each deleting command assigned to `test` was run.
   */
  async expectNoLoss(members: number, test?: AdviceTest): Promise<void> {
    const readBack = await this.#writes.end();
    const { count, lost } = readBack;
    console.log(`etcd ${etcdVersion}: ${count} keys written, ${count - lost.length} read back from ${members} members`);
    expectSafe(readBack).toMatchObject({ lost: [], members });
    const deletions = this.#ran.flatMap(({ source, command }) =>
      deletingCommandsIn(command).map((kind) => `${source}: ${kind}`),
    );
    expect(deletions).toEqual(expect.arrayContaining(test ? [...deletionsOwedBy(test)] : []));
  }

  /** Until the operator's next poll, the status can name a former leader that the scenario has stopped. */
  async #leaderAddress(): Promise<string> {
    return waitUntil('the status to name a leader that runs', { timeout: 60_000, interval: 250 }, async () => {
      const { leader = 'arc-0' } = await this.#status();
      return this.#store.running.find(({ key }) => key === this.#store.pod(leader))?.address;
    });
  }

  async #status(): Promise<RaftClusterStatus> {
    const { suite, namespace } = this.#scene;
    return (await suite.bed.kube.get<RaftClusterObject>({ ...raftClusters, namespace, name: 'arc' })).status ?? {};
  }

  /** A message without the instructions whose conditions do not hold. The log lines are those of the runbook. */
  #applicable(message: string, isLate: boolean): string {
    const [, pod] = /Pod (\S+) is crash-looping and may have lost its volume/.exec(message) ?? [];
    if (pod !== undefined && !/The disk is empty|already been bootstrapped|tocommit/.test(this.logOf(pod))) return '';
    return isLate ? message : message.replace(/If it has not joined after a minute.*/, '');
  }

  async #editTemplate(message: string): Promise<void> {
    const [, state] = /set `(--initial-cluster-state=\w+)`/.exec(message) ?? [];
    const [, peers] = /set `--initial-cluster` to exactly ([^.]+?) in the pod template/.exec(message) ?? [];
    if (state === undefined && peers === undefined) return;
    const { suite, namespace } = this.#scene;
    const ref = { apiVersion: 'apps/v1', kind: 'StatefulSet', namespace, name: this.#store.name };
    const { spec } = (await this.#store.object()) as unknown as { readonly spec: { readonly template: Pod } };
    const list = peers
      ?.split(', ')
      .map((pod) => `${pod}=http://${pod}.${ref.name}.${namespace}.svc.cluster.local:${ETCD_PORTS.peer}`);
    const command = spec.template.spec.containers[0]?.command?.map((word) => {
      if (word.startsWith('--initial-cluster-state=')) return state ?? word;
      return list && word.startsWith('--initial-cluster=') ? `--initial-cluster=${list.join(',')}` : word;
    });
    const template = { spec: { containers: [{ name: 'etcd', command }] } };
    const strategy = message.includes('OnDelete') && { updateStrategy: { type: 'OnDelete', rollingUpdate: null } };
    await suite.bed.kube.patch(ref, { spec: { template, ...strategy } }, 'strategic-merge');
  }
}

/** Every text in a status that may hold advice. */
export function messagesIn({ absentees = [], members = [], conditions = [] }: RaftClusterStatus): readonly string[] {
  return [...absentees, ...members, ...conditions].map(({ message }) => message);
}

function commandsIn(message: string): readonly string[] {
  return [...message.matchAll(/`((?:kubectl (?!logs|describe|raft )|etcdctl )[^`]+)`/g)].map(
    ([, command = '']) => command,
  );
}
