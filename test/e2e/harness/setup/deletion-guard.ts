import { expect } from '@jest/globals';

import { allowDeletionKey } from '../../../../src/api/deletion-guard.ts';
import type { KubeObject } from '../../../testbed/kube-object.ts';
import { waitUntil } from '../../../testbed/wait-until.ts';
import { expectSafe } from '../invariants/unsafe.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { runAsUser } from '../users/runbook.ts';
import type { Scene } from '../scene.ts';

/** The API server may need 30 s to discover the parameter kind of a new policy. */
const waitOptions = { timeout: 90_000, interval: 250 };

export const deletionGuarded = { deletionGuard: { volumes: true, pods: true } } as const;

/** The deletion guard of the RaftCluster `arc`, as the API server enforces it. */
export class DeletionGuard {
  readonly #scene: Scene;

  constructor(scene: Scene) {
    this.#scene = scene;
  }

  /** Installs the policies, and waits until they refuse to delete the namespace, and this pod and its PVCs. */
  async enforced(pod = 'arc-0'): Promise<this> {
    const { suite, namespace } = this.#scene;
    await suite.permit('deletion-guard');
    const pvcs = (await this.#list('PersistentVolumeClaim')).filter(({ name }) => name.endsWith(`-${pod}`));
    const objects = [`namespace/${namespace}`, `pod/${pod}`, ...pvcs.map(({ name }) => `pvc/${name}`)];
    await waitUntil('the deletion guard to be enforced', waitOptions, async () => {
      expectSafe(await this.refusalsOf(`delete ${objects.join(' ')} --dry-run=server`)).toHaveLength(objects.length);
      return true;
    });
    return this;
  }

  /** Waits until the policies have seen a change that allows this deletion. */
  async released(objects: string): Promise<void> {
    await waitUntil(`${objects} to be released`, waitOptions, async () => {
      return (await this.refusalsOf(`delete ${objects} --dry-run=server`)).length === 0;
    });
  }

  /** Waits until the status lists exactly the PVCs of `members`, and the pods of `live`. */
  async lists(raft: RaftCluster, members: readonly string[], live = members): Promise<void> {
    await raft.becomes(`the PVCs of ${members.join()} and the pods ${live.join()}`, ({ deletionGuard }) => {
      const owners = deletionGuard?.persistentVolumeClaims.map((pvc) => /arc-\d+$/.exec(pvc)?.[0]);
      return owners?.join() === members.join() && deletionGuard?.pods.join() === live.join();
    });
  }

  /** Runs kubectl as an administrator, and returns the guard's messages. Throws if it fails for another reason. */
  async refusalsOf(args: string): Promise<readonly string[]> {
    const { suite, namespace } = this.#scene;
    const { code, stderr } = await suite.bed.kubectl([...args.split(' '), '-n', namespace]);
    const found = stderr.matchAll(/'raftcluster-deletion-guard-\w+' denied request: (.*?=true`\.)/g);
    const refusals = Array.from(found, ([, message = '']) => message);
    if (code !== 0 && refusals.length === 0) throw new Error(`kubectl ${args}: ${stderr}`);
    return refusals;
  }

  /** Deletes as a user who pastes the override of each refusal. */
  async deleteAnyway(objects: string): Promise<void> {
    for (const refusal of await this.refusalsOf(`delete ${objects} --dry-run=server`))
      await runAsUser(this.#scene, /anyway, run `([^`]+)`/.exec(refusal)?.[1] ?? 'false');
    expect(await this.refusalsOf(`delete ${objects} --wait=false`)).toEqual([]);
  }

  /** `name uid` of each object that is not being deleted, in order. */
  async surviving(kind: 'PersistentVolumeClaim' | 'Pod' = 'PersistentVolumeClaim'): Promise<readonly string[]> {
    const all = await this.#list(kind);
    return all.filter(({ deletionTimestamp }) => !deletionTimestamp).map(({ name, uid }) => `${name} ${uid}`);
  }

  /** Expects that no override is left on a PVC, where it would stay in force. */
  async expectNoOverride(): Promise<void> {
    const pvcs = await this.#list('PersistentVolumeClaim');
    expect(pvcs.filter(({ annotations = {} }) => allowDeletionKey in annotations)).toEqual([]);
  }

  async #list(kind: string): Promise<readonly KubeObject['metadata'][]> {
    const { suite, namespace } = this.#scene;
    return (await suite.bed.kube.list({ apiVersion: 'v1', kind, namespace })).map(({ metadata }) => metadata);
  }
}
