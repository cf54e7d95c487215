import { expect } from '@jest/globals';
import { randomBytes } from 'node:crypto';
import { readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { KubeObject } from '../../testbed/kube-object.ts';
import { kubeconfig } from '../../testbed/kubeconfig.ts';
import { NodeAgent } from '../../testbed/node-agent/agent.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { Guard } from '../disruption/guarded.ts';
import { DeletionGuard } from '../harness/deletion-guard.ts';
import { everyGuard, expectEveryGuard, installDisruptionGuard } from '../harness/every-guard.ts';
import { Provisioner } from '../harness/provisioner.ts';
import type { RaftCluster, SpecOptions } from '../harness/raft-cluster.ts';
import { previewUntil, replaceMember } from '../harness/replace-member.ts';
import { pasteSection } from '../harness/runbook.ts';
import { ids } from '../harness/scene.ts';
import type { Healthy, Scene } from '../harness/scene.ts';
import type { Store, StoreOptions } from '../harness/store.ts';
import { userEnvironment } from '../plugin/shell.ts';
import type { Variables } from '../plugin/shell.ts';
import { pluginOf } from '../restart/admin.ts';

export const guide = 'docs/guides/replace-member.md';
const waitOptions = { timeout: 180_000, interval: 500 };

interface Pvc extends KubeObject {
  readonly spec: { readonly volumeName?: string; readonly storageClassName?: string };
}

interface Setup {
  /** Default: 3. */
  readonly replicas?: number;
  readonly spec?: SpecOptions;
  readonly options?: StoreOptions;
  /** The user's own variables. */
  readonly env?: Variables;
}

/** A store under every guard, the ways in which its volumes fail, and an administrator who follows the preview. */
export class Site {
  readonly scene: Scene;
  readonly store: Store;
  readonly raft: RaftCluster;
  readonly env: Variables;
  readonly #replicas: number;

  private constructor(scene: Scene, { store, raft }: Healthy, env: Variables, replicas: number) {
    this.scene = scene;
    this.store = store;
    this.raft = raft;
    this.env = env;
    this.#replicas = replicas;
  }

  static async start(scene: Scene, { replicas = 3, spec, options, env }: Setup = {}): Promise<Site> {
    const { suite, namespace } = scene;
    const { kube, run, controlPlane } = suite.bed;
    const provisioner = new Provisioner(kube, namespace);
    scene.onCleanup(() => void provisioner.end().catch(() => undefined));
    scene.skipTimings();
    await installDisruptionGuard(scene);
    const healthy = await scene.healthy(replicas, { ...everyGuard, ...spec }, options);
    await expectEveryGuard(scene, healthy.raft, 'arc-0');
    const config = run.file(`admin-of-${namespace}.kubeconfig`, kubeconfig(controlPlane.access, namespace));
    const user = { ...userEnvironment(suite.bed, await pluginOf(scene)), KUBECONFIG: config, ...env };
    return new Site(scene, healthy, user, replicas);
  }

  /** The command that the deletion guard names when it refuses to delete the pod's PVC. */
  async previewOf(pod: string): Promise<string> {
    const { metadata } = await this.#pvcOf(pod);
    const [refusal = ''] = await new DeletionGuard(this.scene).refusalsOf(
      `delete pvc/${metadata.name} --dry-run=server`,
    );
    const command = `kubectl raft status arc -n ${this.scene.namespace} --replace ${pod}`;
    expect(refusal).toContain(`\`${command}\``);
    return command;
  }

  /** Expects a refusal without commands. */
  async expectRefused(pod: string, cause: RegExp): Promise<void> {
    const screen = await previewUntil(await this.previewOf(pod), this.env, 1, cause);
    expect(screen).not.toContain('kubectl delete');
  }

  /** Runs the printed commands. Expects a new PVC, and the old volume as a backup. */
  async replace(pod: string, preview?: string): Promise<string> {
    const old = await this.#pvcOf(pod);
    const command = preview ?? (await this.previewOf(pod));
    const [screen] = await Promise.all([replaceMember(command, this.env), this.#endFaultsWith(old, pod)]);
    const volume = { apiVersion: 'v1', kind: 'PersistentVolume', name: String(old.spec.volumeName) };
    expect(await this.scene.suite.bed.kube.get(volume)).toMatchObject({
      spec: { persistentVolumeReclaimPolicy: 'Retain' },
    });
    return screen;
  }

  /** Waits until every pod is a live voter, and expects that the guards protect the new pod. */
  async expectWhole(pod: string): Promise<void> {
    const voters = ids(this.#replicas);
    await this.store.everyNodeLists(voters);
    await this.raft.settledAs({ voters, tolerance: Math.floor((voters.length - 1) / 2) }, this.store);
    await new Guard(this.scene).needs(Math.floor(voters.length / 2) + 1, voters);
    await (await new DeletionGuard(this.scene).enforced(pod)).expectNoOverride();
  }

  /** Overwrites every file of the volume, so that the pod crash-loops. With `andFolders`, the folders become files too. */
  async damage(pod: string, andFolders = false): Promise<void> {
    const { name, uid } = (await this.#pvcOf(pod)).metadata;
    const folder = this.scene.suite.bed.run.folder('claims', this.scene.namespace, `${name}-${uid}`);
    await this.#agent.killAndStayDown(this.store.pod(pod));
    for (const entry of readdirSync(folder, { recursive: !andFolders, encoding: 'utf8' })) {
      const path = join(folder, entry);
      if (statSync(path).isDirectory() && !andFolders) continue;
      rmSync(path, { recursive: true });
      writeFileSync(path, randomBytes(65_536));
    }
    this.#agent.release(this.store.pod(pod));
    await this.#notLive(pod);
  }

  /** As on a dead node: the process is gone, and the pod stays Terminating, or its successor stays Pending. */
  async loseNode(pod: string, stuck: 'Terminating' | 'Pending'): Promise<void> {
    await this.#agent.killAndStayDown(this.store.pod(pod));
    if (stuck === 'Terminating') this.#agent.neverConfirmDeletion(this.store.pod(pod));
    await this.#notLive(pod);
    await new DeletionGuard(this.scene).released(`pod/${pod}`);
    await this.scene.suite.kubectl([
      'delete',
      'pod',
      pod,
      '-n',
      this.scene.namespace,
      '--grace-period=1',
      '--wait=false',
    ]);
  }

  /** Recreates the StatefulSet with another storage class, as the guide says. */
  async changeStorageClass(): Promise<void> {
    await pasteSection(this.scene, guide, 'Move to another storage class');
  }

  async storageClassOf(pod: string): Promise<string | undefined> {
    return (await this.#pvcOf(pod)).spec.storageClassName;
  }

  async #notLive(pod: string): Promise<void> {
    await this.raft.becomes(`${pod} not live beside a leader`, ({ leader, members = [] }) => {
      const isLive = members.some(({ id, live }) => id === pod && live);
      return leader !== undefined && !isLive;
    });
  }

  /** A new volume is not tied to the dead node. */
  async #endFaultsWith({ metadata: { uid } }: Pvc, pod: string): Promise<void> {
    await waitUntil(`a new PVC of ${pod}`, waitOptions, async () => (await this.#pvcOf(pod)).metadata.uid !== uid);
    this.#agent.release(this.store.pod(pod));
    this.#agent.confirmDeletion(this.store.pod(pod));
  }

  async #pvcOf(pod: string): Promise<Pvc> {
    const { suite, namespace } = this.scene;
    const all = await suite.bed.kube.list<Pvc>({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace });
    const pvc = all.find(({ metadata }) => metadata.name.endsWith(`-${pod}`));
    if (!pvc) throw new Error(`${pod} has no PVC`);
    return pvc;
  }

  get #agent(): NodeAgent {
    const { agent } = this.scene.suite.bed;
    if (agent instanceof NodeAgent) return agent;
    throw new Error('this test needs the process test bed');
  }
}
