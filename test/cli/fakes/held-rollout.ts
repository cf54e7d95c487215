import { requestAnnotation } from '../../../src/api/annotations.ts';
import { bypassKey } from '../../../src/api/disruption-guard.ts';
import { selectRaftClusters } from '../../../src/cli/change/raft-clusters.ts';
import { bypassGuard } from '../../../src/cli/commands/bypass.ts';
import type { BypassFlags } from '../../../src/cli/commands/bypass.ts';
import type { Session } from '../../../src/cli/kube/session.ts';
import { KubeError } from '../../../src/kube/kube-error.ts';
import type { Resource } from '../../../src/kube/resource.ts';
import { metadataOf } from './fake-cluster.ts';
import { screen } from '../report/screen.ts';

type Annotations = Record<string, string | null>;

export const current = { statefulSet: 'db', revision: 'new' };
export const risky = [{ ...current, bypassRisk: 'PVC data-db-0 is being deleted.' }];

/** A held rollout of one pod. The operator and the controller act while the command sleeps. */
export class Harness {
  readonly annotations: Annotations = {};
  readonly interruption = new AbortController();
  generation = 1;
  strategy = 'RollingUpdate';
  podRevision = 'old';
  spec: object = {};
  clusterAnnotations = {};
  rollouts: readonly object[] | undefined = [current];
  bypasses: readonly object[] = [];
  prompt: Session['prompt'];
  /** The statuses of the next patches. */
  failures: number[] = [];
  wakes = 0;
  /** The patches of the RaftCluster. */
  readonly changes: object[] = [];
  /** The names of the admission policy's match conditions, or undefined if it may not be read. */
  policy: readonly string[] | undefined = [];
  /** The number of syncs that admission still denies. */
  deniedSyncs = 0;
  #now = 0;

  onSleep = (): void => {
    const request = this.annotations[bypassKey];
    if (request) this.bypasses = [{ ...current, request }];
    if (this.wakes > this.deniedSyncs) this.podRevision = 'new';
  };

  async run(flags: BypassFlags = {}, command = bypassGuard) {
    const { terminal, written } = screen();
    const clock = {
      now: () => ({ monotonic: this.#now, wall: this.#now }),
      sleep: async (delay: number, signal?: AbortSignal) => {
        this.#now += delay;
        this.onSleep();
        signal?.throwIfAborted();
      },
    };
    const api = {
      find: async ({ plural }: Resource) => this.#find(plural),
      list: async () => [
        { metadata: { ...metadataOf('db-0'), labels: { 'controller-revision-hash': this.podRevision } } },
      ],
      patch: async ({ plural }: Resource, _: unknown, patch: { metadata: { annotations: Annotations } }) => {
        if (plural === 'raftclusters') {
          this.changes.push(patch);
          return this.#cluster;
        }
        const { metadata } = patch;
        const code = this.failures.shift();
        if (code) throw KubeError.fromStatusObject({ kind: 'Status', code, message: 'refused' }, 'PATCH');
        if (requestAnnotation in metadata.annotations && this.bypasses.length + this.changes.length > 0) this.wakes++;
        Object.assign(this.annotations, metadata.annotations);
        return this.#set;
      },
    };
    const interruption = () => this.interruption.signal;
    const session = {
      api,
      clock,
      terminal,
      interruption,
      prompt: this.prompt,
      namespace: 'demo',
    } as unknown as Session;
    const verdict = await command(session, await selectRaftClusters(session, ['db'], {}), flags);
    return `${verdict} ${Object.values(written).join(' ').replaceAll(/\s+/g, ' ')}`;
  }

  #find(plural: string): object | undefined {
    if (plural !== 'validatingadmissionpolicies')
      return { raftclusters: this.#cluster, statefulsets: this.#set }[plural];
    if (!this.policy) throw new Error('Missing permission.');
    return { spec: { matchConditions: this.policy.map((name) => ({ name })) } };
  }

  get #set() {
    const { generation, annotations, strategy: type } = this;
    return {
      metadata: { ...metadataOf('db'), generation, annotations },
      spec: { replicas: 1, updateStrategy: { type } },
      status: { observedGeneration: generation, updateRevision: 'new' },
    };
  }

  get #cluster() {
    const { rollouts, bypasses } = this;
    const budget = { podDisruptionBudget: 'raftcluster-db', minAvailable: 1, evictionsAllowed: 0 };
    const disruptionGuard = { evictions: true, rollouts: true };
    return {
      metadata: { ...metadataOf('db'), annotations: this.clusterAnnotations },
      spec: { store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }], disruptionGuard, ...this.spec },
      status: { disruptionGuard: { ...budget, heldPods: ['db-0'], rollouts, bypasses } },
    };
  }
}

export const given = (state: Partial<Harness>): Harness => Object.assign(new Harness(), state);
