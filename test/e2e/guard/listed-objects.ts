import { deletionPolicyNames } from '../../../src/api/deletion-guard.ts';
import { startBed } from '../../testbed/bed.ts';
import type { Bed } from '../../testbed/bed.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { followPage, runScript } from '../harness/users/follow-page.ts';
import { raftClusters } from '../harness/invariants/histories.ts';
import { expectKubernetesVersion } from '../harness/run/kubernetes-version.ts';
import { raftClustersServed } from '../harness/setup/served.ts';
import { typeWarnings } from './type-warnings.ts';

/** The API server discovers new kinds every 30 s. */
const waitOptions = { timeout: 60_000, interval: 200 };
/** Keeps a deleted object in place while the test needs it. */
const finalizers = ['raftcluster.dev/test'];

export const everything = 'pvc namespace pod';

/** How a namespace differs from one whose RaftCluster `etcd` protects the running pod `etcd-1` and its PVC. */
export interface Listing {
  readonly spec?: object;
  readonly status?: object;
  readonly raftAnnotations?: Readonly<Record<string, string>>;
  /** On the PVC, the pod and the namespace. */
  readonly annotations?: Readonly<Record<string, string>>;
  readonly phase?: 'Pending' | 'Failed';
  readonly isDeleted?: 'RaftCluster' | 'PVC and pod';
}

/** A bed with `config/deletion-guard`, installed as its guide says. No operator runs, and no node runs the pods. */
export class ListedObjects {
  readonly bed: Bed;

  private constructor(bed: Bed) {
    this.bed = bed;
  }

  /** Creates the namespaces `row-0`, `row-1` and so on, and `store`. Resolves when the policies have seen them all. */
  static async start(listings: readonly Listing[]): Promise<ListedObjects> {
    const bed = await startBed({ controllers: ['validatingadmissionpolicy-status-controller'] });
    try {
      const listed = new ListedObjects(bed);
      await expectKubernetesVersion(bed);
      await runScript(bed, 'kubectl apply --server-side -k crds');
      await raftClustersServed(bed);
      await Promise.all(listings.map((listing, index) => listed.#arrange(`row-${index}`, listing)));
      await listed.#arrange('store', { spec: {} });
      await listed.follow('Enable the guard');
      await listed.refuses('store', everything);
      return listed;
    } catch (error) {
      await bed.stop();
      throw error;
    }
  }

  async protect(namespace: string): Promise<void> {
    await this.#arrange(namespace, {});
    await this.refuses(namespace, everything);
  }

  follow(section: string): Promise<void> {
    return followPage(this.bed, 'docs/guides/deletion-guard.md', section, (script) => script);
  }

  /** The messages that refuse a dry-run deletion of the PVC, the namespace and the pod. */
  async refusals(namespace: string, flags: readonly string[] = []): Promise<readonly string[]> {
    const objects = ['pvc/data-etcd-1', `namespace/${namespace}`, 'pod/etcd-1'];
    const { stderr } = await this.bed.kubectl(['delete', ...objects, '-n', namespace, '--dry-run=server', ...flags]);
    const errors = stderr.split('\n').filter((line) => /^error/i.test(line));
    return errors.map((line) => /^Error from server \(Forbidden\).* denied request: (.*)/.exec(line)?.[1] ?? line);
  }

  /** The refused kinds, such as `pvc namespace`. Any other error shows as `error`. */
  async refused(namespace: string, flags: readonly string[] = []): Promise<string> {
    const messages = await this.refusals(namespace, flags);
    return messages.map((message) => message.split(/\W/)[0]?.toLowerCase()).join(' ');
  }

  async refuses(namespace: string, kinds: string): Promise<void> {
    await waitUntil(`refusals of "${kinds}"`, waitOptions, async () => {
      const refused = await this.refused(namespace);
      if (refused !== kinds) throw new Error(`refused: "${refused}"`);
      return true;
    });
  }

  async typeWarnings(): ReturnType<typeof typeWarnings> {
    const names = Object.values(deletionPolicyNames).flat();
    return (await Promise.all(names.map((name) => typeWarnings(this.bed.kube, name)))).flat();
  }

  async deleteCrd(): Promise<void> {
    for (const { metadata } of await this.bed.kube.list(raftClusters)) {
      const ref = { ...raftClusters, namespace: String(metadata.namespace), name: metadata.name };
      await this.bed.kube.patch(ref, { metadata: { finalizers: null } });
    }
    await runScript(this.bed, 'kubectl delete -k crds --timeout=30s');
  }

  async #arrange(namespace: string, listing: Listing): Promise<void> {
    const { kube } = this.bed;
    const { annotations = {}, raftAnnotations = {}, phase = 'Running', isDeleted } = listing;
    const {
      spec = { deletionGuard: { volumes: true, pods: true } },
      status = { deletionGuard: { persistentVolumeClaims: ['data-etcd-1'], pods: ['etcd-1'] } },
    } = listing;
    const pod = { apiVersion: 'v1', kind: 'Pod', namespace, name: 'etcd-1' };
    const pvc = { ...pod, kind: 'PersistentVolumeClaim', name: 'data-etcd-1' };
    const raft = { ...raftClusters, namespace, name: 'etcd' };
    const create = ({ apiVersion, kind, ...key }: typeof pod, metadata: object, objectSpec: object) =>
      kube.create({ apiVersion, kind, metadata: { ...key, annotations, finalizers, ...metadata }, spec: objectSpec });

    await this.bed.namespace(namespace);
    await kube.patch({ apiVersion: 'v1', kind: 'Namespace', name: namespace }, { metadata: { annotations } });
    await create(pvc, {}, { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } });
    await create(
      pod,
      { labels: { 'statefulset.kubernetes.io/pod-name': pod.name } },
      { containers: [{ name: 'store', image: 'none' }], nodeSelector: { 'kubernetes.io/hostname': 'nowhere' } },
    );
    await kube.patch(pod, { status: { phase } }, 'merge', 'status');
    const members = [{ statefulSet: 'etcd' }];
    await create(raft, { annotations: raftAnnotations }, { store: { type: 'Etcd' }, members, ...spec });
    await kube.patch(raft, { status }, 'merge', 'status');
    if (isDeleted === 'RaftCluster') await kube.delete(raft);
    if (isDeleted === 'PVC and pod') await Promise.all([kube.delete(pvc), kube.delete(pod)]);
  }
}
