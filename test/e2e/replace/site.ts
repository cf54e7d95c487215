import { expect } from '@jest/globals';

import { allowDeletionKey } from '../../../src/api/deletion-guard.ts';
import { holdFinalizer } from '../../../src/cli/replace/hold.ts';
import { kubeconfig } from '../../testbed/kubeconfig.ts';
import { Guard } from '../disruption/guarded.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { DeletionGuard } from '../harness/setup/deletion-guard.ts';
import { deletionsIn } from '../harness/invariants/deletions.ts';
import { everyGuard, expectEveryGuard, installDisruptionGuard } from '../harness/setup/every-guard.ts';
import type { RaftCluster, SpecOptions } from '../harness/raft-cluster.ts';
import { repeated } from '../harness/traffic/repeated.ts';
import { ownerOf } from '../harness/users/owner.ts';
import { Administrator, isShown, show } from '../harness/users/replace-member.ts';
import { pasteSection } from '../harness/users/runbook.ts';
import { ids } from '../harness/scene.ts';
import type { Healthy, Scene } from '../harness/scene.ts';
import type { Store, StoreOptions } from '../harness/stores/store.ts';
import { userEnvironment } from '../plugin/shell.ts';
import { pluginOf } from '../restart/admin.ts';
import { createClass } from './local-storage.ts';
import { Volumes } from './volumes.ts';

const guide = 'docs/guides/replace-member.md';

interface Setup {
  /** Default: 3. */
  readonly replicas?: number;
  readonly spec?: SpecOptions;
  readonly options?: StoreOptions;
  readonly rights?: Rights;
}

/** Default: `namespace`. Only a case about PersistentVolumes needs more. */
type Rights = 'namespace' | 'cluster';

/** Starts writing. The result stops that, and returns the longest pause in milliseconds. */
type MeasurePause = () => () => Promise<number>;

/** A store under every guard, the ways in which its pods fail, and an administrator who runs what is printed. */
export class Site {
  readonly scene: Scene;
  readonly store: Store;
  readonly raft: RaftCluster;
  readonly admin: Administrator;
  readonly volumes: Volumes;
  readonly #replicas: number;
  #measurePause: MeasurePause | undefined;

  private constructor(scene: Scene, healthy: Healthy, admin: Administrator, volumes: Volumes, replicas: number) {
    this.scene = scene;
    this.store = healthy.store;
    this.raft = healthy.raft;
    this.admin = admin;
    this.volumes = volumes;
    this.#replicas = replicas;
  }

  static async start(scene: Scene, { replicas = 3, spec, options, rights }: Setup = {}): Promise<Site> {
    const volumes = new Volumes(scene);
    await installDisruptionGuard(scene);
    const healthy = await scene.healthy(replicas, { ...everyGuard, ...spec }, options);
    await expectEveryGuard(scene, healthy.raft, 'arc-0');
    return new Site(scene, healthy, await startAdministrator(scene, rights), volumes, replicas);
  }

  measuresWith(measurePause: MeasurePause): void {
    this.#measurePause = measurePause;
  }

  /** The command on the first screen. */
  async advisedFor(pod: string): Promise<string> {
    return this.admin.advisedOn('kubectl raft status arc', pod);
  }

  /** The command that the deletion guard names when it refuses to delete the pod's PVC. */
  async commandFor(pod: string): Promise<string> {
    const { metadata } = await this.volumes.pvcOf(pod);
    return this.admin.advisedOn(`kubectl delete pvc ${metadata.name} --dry-run=server`, pod);
  }

  async expectRefused(pod: string, cause: RegExp, flags = ''): Promise<void> {
    await this.admin.until(`${await this.commandFor(pod)}${flags} --dry-run`, 1, cause);
  }

  /** Runs the command to its end, and returns its output. */
  async replace(pod: string, command?: string): Promise<string> {
    const line = command ?? (await this.commandFor(pod));
    return this.replacing([pod], async () => this.admin.replace(line));
  }

  /** Expects that `run` gives the pods new PVCs, and that the output it returns says what became of the old volumes. */
  async replacing(pods: readonly string[], run: () => Promise<string>): Promise<string> {
    const { scene, store, volumes } = this;
    const old = await Promise.all(pods.map(async (pod) => ({ pod, pvc: await volumes.pvcOf(pod) })));
    const stops = old.map(({ pod, pvc }) =>
      // A new volume is not tied to a dead node.
      repeated(scene, async () => {
        if ((await volumes.pvcOf(pod)).metadata.uid === pvc.metadata.uid) return;
        volumes.agent.release(store.pod(pod));
        volumes.agent.confirmDeletion(store.pod(pod));
      }),
    );
    // Measuring takes CPU, and nothing but the output depends on it.
    const longestPause = isShown ? this.#measurePause?.() : undefined;
    const output = await run();
    if (longestPause) show(scene.namespace, `Longest write pause: ${Math.round(await longestPause())} ms`);
    for (const { pvc } of old)
      await (this.admin.keepsBackups ? volumes.expectKept(pvc, output) : volumes.expectNotKept(pvc, output));
    await Promise.all(stops.map(async (stop) => stop()));
    return output;
  }

  /** Waits until every pod is a live voter, and expects that the guards protect the new pod. */
  async expectWhole(pod: string): Promise<void> {
    const voters = ids(this.#replicas);
    await this.store.everyNodeLists(voters);
    await this.raft.settledAs({ voters, tolerance: Math.floor((voters.length - 1) / 2) }, this.store);
    await new Guard(this.scene).needs(Math.floor(voters.length / 2) + 1, voters);
    await new DeletionGuard(this.scene).enforced(pod);
    await expectNothingLeft(this.scene);
    this.raft.expectRemovals([]);
  }

  /** See `Volumes.damage`. */
  async damage(pod: string, andFolders = false): Promise<void> {
    await this.volumes.damage(pod, andFolders);
    await this.notLive(pod);
  }

  /** As on a dead node: the process is gone, and the pod stays Terminating, or its successor stays Pending. */
  async loseNode(pod: string, stuck: 'Terminating' | 'Pending'): Promise<void> {
    const { agent } = this.volumes;
    await agent.killAndStayDown(this.store.pod(pod));
    if (stuck === 'Terminating') agent.neverConfirmDeletion(this.store.pod(pod));
    await this.notLive(pod);
    await new DeletionGuard(this.scene).released(`pod/${pod}`);
    await new Guard(this.scene).kubectl('delete', 'pod', pod, '--grace-period=1', '--wait=false');
  }

  /** Recreates the StatefulSet with another storage class, as the guide says. */
  async changeStorageClass(): Promise<void> {
    await createClass(this.scene, 'fast', 'disks.example.com');
    await pasteSection(this.scene, guide, 'Move to another storage class');
  }

  async storageClassOf(pod: string): Promise<string | undefined> {
    return (await this.volumes.pvcOf(pod)).spec.storageClassName;
  }

  async notLive(pod: string): Promise<void> {
    await this.raft.becomes(`${pod} not live beside a leader`, ({ leader, members = [] }) => {
      const isLive = members.some(({ id, live }) => id === pod && live);
      return leader !== undefined && !isLive;
    });
  }
}

/** The removals of the scene are then the plugin's. */
export async function startAdministrator(scene: Scene, rights: Rights = 'namespace'): Promise<Administrator> {
  const { suite, namespace } = scene;
  const { run, controlPlane } = suite.bed;
  scene.skipTimings();
  scene.removesByHand(...ids(5));
  const KUBECONFIG =
    rights === 'cluster'
      ? run.file(`admin-of-${namespace}.kubeconfig`, kubeconfig(controlPlane.access, namespace))
      : await ownerOf(suite, namespace);
  const env = { ...userEnvironment(suite.bed, await pluginOf(scene)), KUBECONFIG };
  const admin = new Administrator(namespace, env, rights === 'cluster');
  scene.onCleanup(() => show(namespace, ['Commands:', ...admin.commands].join('\n    ')));
  return admin;
}

/** Expects no finalizer, override or Lease, and that every removal went to another member, which led. */
export async function expectNothingLeft({ suite, namespace, requests }: Scene): Promise<void> {
  const objects = await suite.kubectl(['get', 'pod,pvc,lease', '-n', namespace, '-o', 'json']);
  const traces = [holdFinalizer, allowDeletionKey, 'raft-restart-arc'];
  expect(traces.filter((trace) => objects.includes(`"${trace}"`))).toEqual([]);
  expectSafe(deletionsIn(requests).filter(({ member, on, onLeader }) => member === on || !onLeader)).toEqual([]);
}
