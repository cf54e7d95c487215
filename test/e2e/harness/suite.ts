import { copyFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

import { startBed } from '../../testbed/bed.ts';
import { operatorBundle } from '../../testbed/build/operator-bundle.ts';
import type { Manifest } from '../../testbed/kube-object.ts';
import type { KubectlOptions } from '../../testbed/kubectl.ts';
import { goldenFolder } from './snapshots/golden-folder.ts';
import { Histories } from './invariants/histories.ts';
import { expectKubernetesVersion } from './run/kubernetes-version.ts';
import { OperatorProcess } from './operator/operator-process.ts';
import type { OperatorOptions, SceneOperator } from './operator/operator-process.ts';
import { PodPresence } from './invariants/pod-presence.ts';
import type { SceneBed } from './scene-bed.ts';
import { raftClustersServed } from './setup/served.ts';
import { selectedServers } from './run/store-versions.ts';
import type { SceneResult } from './run/summary.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const userRoles = `${root}/config/rbac/user-roles.yaml`;

/** The ServiceAccount to which `config/rbac` grants permissions. */
export const operatorAccount = { namespace: 'raftcluster-system', name: 'raftcluster-operator' } as const;

/**
 * What all scenarios of a run share: the test bed, the operator bundle and its credentials, and the recorded history.
 */
export class Suite {
  readonly bed: SceneBed;
  /** A private copy of the bundle, so that a concurrent build cannot change it. */
  readonly bundle: string;
  /** The kubeconfig of the operator's ServiceAccount. */
  readonly kubeconfig: string;
  readonly presence: PodPresence;
  readonly histories: Histories;
  readonly results: SceneResult[] = [];
  /** The folders with golden files. */
  readonly golden: readonly [string, ...string[]] = [goldenFolder];
  #crds: Promise<void> | undefined;
  #guard: Promise<string> | undefined;
  readonly #permitted = new Map<string, Promise<unknown>>();

  protected constructor(bed: SceneBed, bundle: string, kubeconfig: string) {
    this.bed = bed;
    this.bundle = bundle;
    this.kubeconfig = kubeconfig;
    this.presence = new PodPresence({ kube: bed.kube, auditLog: () => bed.auditLog() });
    this.histories = new Histories(bed.kube);
  }

  /** Starts a test bed with `config/rbac` and without the CRD. `images` maps additional image names to executables. */
  static async start(images: Readonly<Record<string, string>> = {}): Promise<Suite> {
    const controllers = ['horizontal-pod-autoscaler-controller', 'persistentvolume-binder-controller'];
    // The helper pods of the etcd recovery runbook only sleep.
    const executables = { ...(await selectedServers()), 'busybox:1.37': '/bin/sleep', ...images };
    const bed = await startBed({ controllers, images: executables });
    try {
      const bundle = bed.run.file('operator.mjs');
      copyFileSync(await operatorBundle(), bundle);
      await expectKubernetesVersion(bed);
      await kubectl(bed, ['apply', '-k', `${root}/config/rbac`]);
      // A cluster without the CRD gives its users no rights on RaftClusters either.
      await kubectl(bed, ['delete', '-f', userRoles]);
      const kubeconfig = await bed.operatorKubeconfig(operatorAccount.namespace, operatorAccount.name);
      return new Suite(bed, bundle, kubeconfig);
    } catch (error) {
      await bed.stop();
      throw error;
    }
  }

  /** Installs `crds/`, once. */
  async crds(): Promise<void> {
    this.#crds ??= this.#installCrds();
    return this.#crds;
  }

  /** Installs `config/guard` once, because one of two concurrent creates would fail. */
  async guard(): Promise<void> {
    this.#guard ??= this.kubectl(['apply', '-k', `${root}/config/guard`]);
    await this.#guard;
  }

  /** Applies an optional folder of `config/`, once. */
  async permit(component: 'deletion-guard' | 'rbac-disks' | 'rbac-disruption' | 'rbac-scaling'): Promise<void> {
    const permitted = this.#permitted.get(component) ?? this.kubectl(['apply', '-k', `${root}/config/${component}`]);
    this.#permitted.set(component, permitted);
    await permitted;
  }

  /** Starts an operator for this namespace. */
  operator(namespace: string, options: OperatorOptions): Promise<SceneOperator> {
    return OperatorProcess.start(this, namespace, options);
  }

  /** Adapts a store's manifests to this test bed. */
  storeManifests(_namespace: string, manifests: readonly Manifest[]): readonly Manifest[] {
    return manifests;
  }

  /** Returns kubectl's standard output, or throws its standard error. */
  async kubectl(args: readonly string[], options?: KubectlOptions): Promise<string> {
    return kubectl(this.bed, args, options);
  }

  async stop(): Promise<void> {
    this.presence.stop();
    this.histories.stop();
    await this.bed.stop();
  }

  async #installCrds(): Promise<void> {
    await this.kubectl(['apply', '-f', userRoles]);
    await this.kubectl(['apply', '--server-side', '-k', `${root}/crds`]);
    await raftClustersServed(this.bed);
    this.histories.start();
  }
}

async function kubectl(bed: SceneBed, args: readonly string[], options?: KubectlOptions): Promise<string> {
  const { code, stdout, stderr } = await bed.kubectl(args, options);
  if (code !== 0) throw new Error(`kubectl ${args.join(' ')}: ${stderr}`);
  return stdout;
}
