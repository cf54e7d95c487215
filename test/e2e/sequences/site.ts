import { writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

import { expect } from '@jest/globals';

import { guardedLabel } from '../../../src/policies/policy.ts';
import { buildHelm } from '../../testbed/build/helm.ts';
import { etcdCluster } from '../../testbed/etcd-cluster.ts';
import type { EtcdSet } from '../../testbed/etcd-cluster.ts';
import type { Manifest } from '../../testbed/kube-object.ts';
import { kubeconfig } from '../../testbed/kubeconfig.ts';
import type { KubectlResult } from '../../testbed/kubectl.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { blocksOf } from '../../documents/pages.ts';
import { helmMajor } from '../chart/helm-version.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import { DeletionGuard } from '../harness/setup/deletion-guard.ts';
import { etcdVersion } from '../harness/run/etcd-version.ts';
import { ids } from '../harness/scene.ts';
import type { Healthy, Scene } from '../harness/scene.ts';
import { shell, userEnvironment } from '../plugin/shell.ts';
import { pluginOf } from '../restart/admin.ts';

export const waitOptions = { timeout: 90_000, interval: 500 };

interface SiteOptions {
  /** Default: 3. */
  readonly replicas?: number;
  readonly retention?: { readonly whenDeleted?: 'Delete'; readonly whenScaled?: 'Delete' };
  readonly etcd?: Partial<EtcdSet>;
}

/** Real etcd with data, under the RaftCluster that `init --guards` prints, and its administrator's shell. */
export class Site {
  readonly scene: Scene;
  readonly store: Healthy['store'];
  readonly raft: Healthy['raft'];
  readonly guard: DeletionGuard;
  /** The Service, the StatefulSet and the RaftCluster. They are also the chart `chart` in the working directory. */
  manifests: readonly Manifest[] = [];
  readonly #writes: AcknowledgedWrites;
  #pvcs: readonly string[] = [];

  private constructor(scene: Scene, { store, raft }: Healthy) {
    this.scene = scene;
    this.store = store;
    this.raft = raft;
    this.guard = new DeletionGuard(scene);
    this.#writes = new AcknowledgedWrites(scene, store);
  }

  static async start(scene: Scene, { replicas = 3, retention, etcd = {} }: SiteOptions = {}): Promise<Site> {
    const { namespace, suite } = scene;
    await suite.bed.kube.patch(
      { apiVersion: 'v1', kind: 'Namespace', name: namespace },
      { metadata: { labels: guardedLabel } },
    );
    const site = new Site(scene, await scene.healthy(replicas, {}, { etcd }));
    scene.skipTimings();
    site.raft.changedByOthers();
    site.store.ungraceful();
    await site.#writes.reach(50);
    await site.#writes.end();
    const store = etcdCluster({ ...etcd, namespace, name: 'arc', replicas, version: etcdVersion });
    const printed = await site.run('kubectl raft init sts/arc --guards -o json');
    site.manifests = [
      ...withSetFields(store, { persistentVolumeClaimRetentionPolicy: retention }),
      JSON.parse(printed.stdout) as Manifest,
    ];
    site.#writeChart();
    // The scale-down guard refuses every update until the API server has discovered the CRD.
    await waitUntil('the manifests to be applied', waitOptions, () =>
      suite.bed.kube.apply(site.manifests).then(() => true),
    );
    await site.guard.lists(site.raft, ids(replicas));
    await site.guard.enforced();
    site.#pvcs = await site.guard.surviving();
    expect(site.#pvcs).toHaveLength(replicas);
    return site;
  }

  /** Runs a command line with kubectl, Helm and the plugin. */
  async run(line: string): Promise<KubectlResult> {
    const { namespace, suite } = this.scene;
    const { run, controlPlane } = suite.bed;
    const user = userEnvironment(suite.bed, await pluginOf(this.scene));
    const result = await shell(line, {
      ...user,
      PATH: `${dirname(await buildHelm(() => undefined, helmMajor))}:${user['PATH']}`,
      HOME: run.folder('users', namespace),
      KUBECONFIG: run.file(`user-of-${namespace}.kubeconfig`, kubeconfig(controlPlane.access, namespace)),
    });
    if (process.env['SHOW']) process.stderr.write(`\n${namespace}$ ${line}\n${result.stderr}[${result.code}]\n`);
    return result;
  }

  async succeeds(line: string): Promise<void> {
    const { code, stderr } = await this.run(line);
    if (code !== 0) throw new Error(`${line}: ${stderr}`);
  }

  /** For a command that is refused until the API server has seen the previous one. */
  async soonSucceeds(line: string): Promise<void> {
    await waitUntil(line, { ...waitOptions, timeout: 20_000 }, () => this.succeeds(line).then(() => true));
  }

  /** Returns what the command printed. */
  async isRefused(line: string, cause: string): Promise<string> {
    const result = await this.run(line);
    expectSafe(result).not.toMatchObject({ code: 0 });
    expect(result).toMatchObject({ code: 1, stderr: expect.stringContaining(cause) });
    return result.stderr;
  }

  /** Runs the commands in a section of a guide, with the scene's names. */
  async follow(guide: 'deletion-guard' | 'scale-down-guard', section: string): Promise<void> {
    const blocks = blocksOf(`docs/guides/${guide}.md`).filter((block) => block.section === section);
    expect(blocks).toHaveLength(1);
    const script = blocks.map(({ text }) => text).join('');
    await this.succeeds(script.replaceAll('-n store', `-n ${this.scene.namespace}`).replaceAll('etcd', 'arc'));
  }

  /** Runs the documented command, and waits until the policies have seen it. */
  async allowTeardown(): Promise<void> {
    await this.follow('deletion-guard', 'Tear down a store');
    await this.guard.released('pvc data-arc-0');
  }

  async podsStop(): Promise<void> {
    await waitUntil('every pod to stop', waitOptions, async () => (await this.guard.surviving('Pod')).length === 0);
  }

  /** Expects this many voters on their original PVCs, each with every key. */
  async expectIntact(voters = 3): Promise<void> {
    await this.store.allReady(voters);
    expectSafe(await this.guard.surviving()).toEqual(this.#pvcs.slice(0, voters));
    expectSafe(await this.#writes.end()).toMatchObject({ lost: [], members: voters });
    await this.raft.settledAs({ voters: ids(voters), tolerance: Math.floor((voters - 1) / 2) }, this.store);
  }

  /** Waits until no object of these kinds is left, not even a Terminating one. */
  async expectDeleted(objects: string): Promise<void> {
    await waitUntil(`the deletion of ${objects}`, { ...waitOptions, interval: 1000 }, async () => {
      expect(await this.run(`kubectl get ${objects} --ignore-not-found -o name`)).toMatchObject({
        code: 0,
        stdout: '',
      });
      return true;
    });
  }

  #writeChart(): void {
    const folder = this.scene.suite.bed.run.folder('users', this.scene.namespace, 'chart', 'templates');
    writeFileSync(`${folder}/../Chart.yaml`, 'apiVersion: v2\nname: store\nversion: 0.0.1\n');
    for (const manifest of this.manifests) writeFileSync(`${folder}/${manifest.kind}.yaml`, JSON.stringify(manifest));
  }
}

/** Sets fields in the spec of the StatefulSet. `undefined` omits one. */
export function withSetFields(manifests: readonly Manifest[], fields: object): readonly Manifest[] {
  return manifests.map((each) =>
    each.kind === 'StatefulSet' ? { ...each, spec: { ...(each['spec'] as object), ...fields } } : each,
  );
}

/** The command in backticks that follows these words of a message. */
export function commandAfter(words: string, message: string): string {
  const command = message.split(`${words} \``)[1]?.split('`')[0];
  if (command === undefined) throw new Error(`no command after "${words}" in: ${message}`);
  return command;
}
