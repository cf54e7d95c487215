import { fileURLToPath } from 'node:url';

import { startBed } from '../../testbed/bed.ts';
import type { Bed } from '../../testbed/bed.ts';
import { buildHelm } from '../../testbed/build/helm.ts';
import { established } from '../../testbed/established.ts';
import type { KubeRef, Manifest } from '../../testbed/kube-object.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { guardedLabel, modes } from '../../../src/policies/policy.ts';
import { expectKubernetesVersion } from '../harness/run/kubernetes-version.ts';
import { Autoscaler } from './autoscaler.ts';
import { follow } from './page.ts';
import { Release } from './release.ts';
import { raftCluster, statefulSet, statusOf } from './fixture.ts';
import type { Fixture } from './fixture.ts';
import { policies, typeWarnings } from './type-warnings.ts';
import type { Policy, TypeWarning } from './type-warnings.ts';
import { scale } from './requests.ts';
import type { RequestBuilder } from './requests.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const statefulSets = { apiVersion: 'apps/v1', kind: 'StatefulSet' };
const raftClusters = { apiVersion: 'raftcluster.dev/v1alpha1', kind: 'RaftCluster' };
const namespaces = { labelled: 'guarded', plain: 'plain' };
const crd = 'raftclusters.raftcluster.dev';
/** For the policy type checker and the HorizontalPodAutoscaler. */
const controllers = ['validatingadmissionpolicy-status-controller', 'horizontal-pod-autoscaler-controller'];
/** The API server discovers new kinds every 30 s. */
const waitOptions = { timeout: 60_000 };

/** The guard's decision on a request, and the text that kubectl prints. */
interface Decision {
  readonly outcome: 'allowed' | 'warned' | 'refused';
  readonly message: string;
}

/** A test bed with the CRD, `config/guard`, and a StatefulSet and RaftCluster for each fixture. */
export class Guarded {
  readonly bed: Bed;
  readonly #sets: readonly Manifest[];

  private constructor(bed: Bed, sets: readonly Manifest[]) {
    this.bed = bed;
    this.#sets = sets;
  }

  static async start(fixtures: readonly Fixture[]): Promise<Guarded> {
    const bed = await startBed({
      controllers,
      featureGates: { MaxUnavailableStatefulSet: true },
    });
    try {
      await expectKubernetesVersion(bed);
      await bed.namespace(namespaces.labelled, guardedLabel);
      await bed.namespace(namespaces.plain);
      await installCrd(bed);
      const sets = await Promise.all(fixtures.map((fixture, index) => arrange(bed, `row-${index}`, fixture)));
      await kubectl(bed, 'apply', '-k', `${root}/config/guard`);
      const guarded = new Guarded(bed, [...sets, await arrange(bed, 'last', { replicas: 4 })]);
      await guarded.#waitForCache();
      return guarded;
    } catch (error) {
      await bed.stop();
      throw error;
    }
  }

  /** Sends a request for the StatefulSet of the fixture at this index. */
  async send(index: number, way: RequestBuilder): Promise<Decision> {
    const set = this.#sets.at(index);
    if (!set) throw new Error(`there is no fixture ${index}`);
    const { args, input } = way(set);
    const { code, stderr } = await this.bed.kubectl(args, input === undefined ? {} : { input });
    if (code === 0)
      return { outcome: stderr.includes('ValidatingAdmissionPolicy') ? 'warned' : 'allowed', message: stderr };
    if (!stderr.includes('denied request: ')) throw new Error(`${args.join(' ')}: ${stderr}`);
    return { outcome: 'refused', message: stderr };
  }

  typeWarningsOf(policy: string): Promise<readonly TypeWarning[]> {
    return typeWarnings(this.bed.kube, policy);
  }

  /** Creates a copy of the Enforce policy that refers to a field that does not exist. */
  async misspelt(): Promise<string> {
    const [{ name }] = modes;
    const { spec } = await this.bed.kube.get<Policy>({ ...policies, name });
    const validations = [{ expression: 'params.spec.scaleDownGard == "Off"' }];
    await this.bed.kube.apply([{ ...policies, metadata: { name: 'misspelt' }, spec: { ...spec, validations } }]);
    return 'misspelt';
  }

  /** Deletes the bindings, without which the policies have no effect. */
  async unbind(): Promise<void> {
    await kubectl(this.bed, 'delete', 'validatingadmissionpolicybinding', ...modes.map(({ name }) => name));
    await this.#waitFor('the deletion of the bindings to take effect', ({ outcome }) => outcome === 'allowed');
  }

  /** An autoscaler for the StatefulSet of the fixture at this index. */
  autoscaler(index: number): Autoscaler {
    return new Autoscaler(this.bed.kube, namespaces.labelled, `row-${index}`);
  }

  /** Writes a new minSafeReplicas to the status of a fixture with five replicas. */
  async setMinSafeReplicas(index: number, minSafeReplicas: number): Promise<void> {
    await applyRaftCluster(this.bed, namespaces.labelled, `row-${index}`, { minSafeReplicas });
  }

  /** The indexes below `fixtures` for which the audit log has a refusal or a warning from the guard. */
  annotatedRows(fixtures: number): readonly number[] {
    const names = new Set(
      this.bed.auditLog().flatMap(({ annotations }) => {
        const marks = modes.flatMap(({ name: policy }) => annotations[`${policy}/scale-down`] ?? []);
        return marks.flatMap((mark) => /^(\S+): \1 (?:from|created) /.exec(mark)?.[1] ?? []);
      }),
    );
    return Array.from({ length: fixtures }, (_, index) => index).filter((index) => names.has(`row-${index}`));
  }

  /** Installs a StatefulSet of five replicas with Helm, and creates its RaftCluster. */
  async release(): Promise<Release> {
    const { bed } = this;
    const place = {
      file: await buildHelm(() => undefined),
      home: bed.run.folder('home'),
      kubeconfig: bed.adminKubeconfig,
    };
    const release = new Release(place, bed.run, statefulSet(namespaces.labelled, 'by-helm', {}));
    const { code, stderr } = await release.upgradeTo(5);
    if (code !== 0) throw new Error(stderr);
    await applyRaftCluster(bed, namespaces.labelled, 'by-helm', {});
    return release;
  }

  /** Installs the guard as docs/guides/scale-down-guard.md describes, and resolves when it is enforced. */
  async install(): Promise<void> {
    await kubectl(this.bed, 'apply', '-k', `${root}/config/guard`);
    await this.#waitFor('the policies to be enforced', ({ outcome }) => outcome === 'refused');
  }

  /** Resolves when the guard is no longer enforced. */
  async uninstall(): Promise<void> {
    await follow(this.bed, 'Uninstall the guard');
    await this.#waitFor('the deletion of the policies to take effect', ({ outcome }) => outcome === 'allowed');
  }

  /** Recreates the RaftCluster of the last StatefulSet, and resolves when that is guarded. */
  async recreateLastRaftCluster(): Promise<void> {
    await this.bed.kube.apply([raftCluster(namespaces.labelled, 'last', {})]);
    await this.#waitFor('the policies to see the RaftCluster', ({ outcome }) => outcome === 'refused');
  }

  async label(isGuarded: boolean): Promise<void> {
    const [[name, value] = []] = Object.entries(guardedLabel);
    await kubectl(this.bed, 'label', 'namespace', namespaces.labelled, isGuarded ? `${name}=${value}` : `${name}-`);
  }

  /** Deletes the CRD and every RaftCluster. */
  async deleteCrd(): Promise<void> {
    for (const { metadata } of await this.bed.kube.list(raftClusters)) {
      const { name, namespace = '', finalizers = [] } = metadata;
      if (finalizers.length === 0) continue;
      await this.bed.kube.patch({ ...raftClusters, name, namespace }, { metadata: { finalizers: null } });
    }
    await kubectl(this.bed, 'delete', 'crd', crd, '--timeout=30s');
  }

  installCrd(): Promise<void> {
    return installCrd(this.bed);
  }

  /** Repeats a request until it has this outcome. */
  async becomes(outcome: Decision['outcome'], index: number, way: RequestBuilder): Promise<Decision> {
    const matches = async () => {
      const got = await this.send(index, way);
      return got.outcome === outcome && got;
    };
    return waitUntil(`${outcome} for ${index}`, waitOptions, matches);
  }

  stop(): Promise<void> {
    return this.bed.stop();
  }

  /** Waits until the API server's cache has the status that was written last, and therefore all of them. */
  #waitForCache(): Promise<void> {
    return this.#waitFor('the policies to see every status', ({ message }) =>
      message.includes('safe replica count is now 3'),
    );
  }

  async #waitFor(what: string, holds: (outcome: Decision) => boolean): Promise<void> {
    const dryRun: RequestBuilder = (set) => {
      const { args } = scale(1)(set);
      return { args: [...args, '--dry-run=server'] };
    };
    await waitUntil(what, waitOptions, async () => holds(await this.send(-1, dryRun)));
  }
}

async function arrange(bed: Bed, name: string, fixture: Fixture): Promise<Manifest> {
  const { labelled = true, deleted, orphaned = false } = fixture;
  const namespace = labelled ? namespaces.labelled : namespaces.plain;
  const set = statefulSet(namespace, name, fixture);
  await bed.kube.apply([set]);
  await applyRaftCluster(bed, namespace, name, fixture);
  if (deleted) await bed.kube.delete({ ...(deleted === 'StatefulSet' ? statefulSets : raftClusters), namespace, name });
  if (orphaned) await kubectl(bed, '-n', namespace, 'delete', `statefulset/${name}`, '--cascade=orphan');
  return set;
}

/** Applies the RaftCluster of a fixture, with the status that the operator would write. */
async function applyRaftCluster(bed: Bed, namespace: string, name: string, fixture: Fixture): Promise<void> {
  const [setRef, clusterRef] = [statefulSets, raftClusters].map((kind) => ({ ...kind, namespace, name })) as [
    KubeRef,
    KubeRef,
  ];
  await bed.kube.apply([raftCluster(namespace, name, fixture)]);
  const [{ metadata: own }, { metadata }] = await Promise.all([bed.kube.get(setRef), bed.kube.get(clusterRef)]);
  const status = statusOf(name, own.uid, metadata.generation ?? 0, fixture);
  if (status !== undefined) await bed.kube.patch(clusterRef, { status }, 'merge', 'status');
}

async function installCrd(bed: Bed): Promise<void> {
  await kubectl(bed, 'apply', '--server-side', '-k', `${root}/crds`);
  await established(bed, crd);
}

async function kubectl(bed: Bed, ...args: readonly string[]): Promise<void> {
  const { code, stderr } = await bed.kubectl(args);
  if (code !== 0) throw new Error(`kubectl ${args.join(' ')}: ${stderr}`);
}
