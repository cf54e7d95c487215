import { expect } from '@jest/globals';
import { randomBytes } from 'node:crypto';
import { readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { KubeObject } from '../../testbed/kube-object.ts';
import { NodeAgent } from '../../testbed/node-agent/agent.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { Provisioner } from '../harness/setup/provisioner.ts';
import type { Scene } from '../harness/scene.ts';

const waitOptions = { timeout: 60_000, interval: 500 };
const volumes = { apiVersion: 'v1', kind: 'PersistentVolume' };

export interface Pvc extends KubeObject {
  readonly spec: { readonly volumeName?: string; readonly storageClassName?: string };
}

/** The PVCs of a scene, each bound to a PersistentVolume that is deleted with it. */
export class Volumes {
  readonly #scene: Scene;

  constructor(scene: Scene) {
    this.#scene = scene;
    const provisioner = new Provisioner(scene.suite.bed.kube, scene.namespace);
    scene.onCleanup(() => void provisioner.end().catch(() => undefined));
  }

  get agent(): NodeAgent {
    const { agent } = this.#scene.suite.bed;
    if (agent instanceof NodeAgent) return agent;
    throw new Error('this test needs the process test bed');
  }

  async pvcOf(pod: string): Promise<Pvc> {
    const all = await this.#scene.suite.bed.kube.list<Pvc>(this.#pvcs);
    const pvc = all.find(({ metadata }) => metadata.name.endsWith(`-${pod}`));
    if (!pvc) throw new Error(`${pod} has no PVC`);
    return pvc;
  }

  /** Makes the pod crash-loop. See `overwriteFiles`. */
  async damage(pod: string, andFolders = false): Promise<void> {
    const { suite, namespace } = this.#scene;
    const { name, uid } = (await this.pvcOf(pod)).metadata;
    const folder = suite.bed.run.folder('claims', namespace, `${name}-${uid}`);
    await this.agent.killAndStayDown(`${namespace}/${pod}`);
    overwriteFiles(folder, andFolders);
    this.agent.release(`${namespace}/${pod}`);
  }

  /** Expects that this PVC has a successor, and that its volume is the backup that `output` names. */
  async expectKept({ metadata: { name, uid }, spec }: Pvc, output: string): Promise<void> {
    const { kube } = this.#scene.suite.bed;
    await waitUntil(`a new PVC ${name}`, waitOptions, async () => {
      return (await kube.get({ ...this.#pvcs, name })).metadata.uid !== uid;
    });
    const volume = await kube.get({ ...volumes, name: String(spec.volumeName) });
    expect(volume).toMatchObject({ spec: { persistentVolumeReclaimPolicy: 'Retain' } });
    expect(output).toContain(`The old data is on PersistentVolume ${spec.volumeName}.`);
  }

  async expectNotKept({ spec }: Pvc, output: string): Promise<void> {
    await this.disappears(String(spec.volumeName));
    expect(output).not.toContain('The old data is on');
  }

  async becomesBound(name: string, volumeName: string): Promise<void> {
    await waitUntil(`PVC ${name} to be bound`, waitOptions, async () => {
      const pvc = await this.#scene.suite.bed.kube.get({ ...this.#pvcs, name });
      expect(pvc).toMatchObject({ spec: { volumeName }, status: { phase: 'Bound' } });
      return true;
    });
  }

  async disappears(name: string): Promise<void> {
    await waitUntil(`PersistentVolume ${name} to be deleted`, waitOptions, async () => {
      return (await this.#scene.suite.bed.kube.find({ ...volumes, name })) === undefined;
    });
  }

  get #pvcs() {
    return { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace: this.#scene.namespace };
  }
}

/** Fills every file with random bytes. With `andFolders`, the folders become such files too. */
export function overwriteFiles(folder: string, andFolders = false): void {
  for (const entry of readdirSync(folder, { recursive: !andFolders, encoding: 'utf8' })) {
    const path = join(folder, entry);
    if (statSync(path).isDirectory() && !andFolders) continue;
    rmSync(path, { recursive: true });
    writeFileSync(path, randomBytes(65_536));
  }
}
