import { expect } from '@jest/globals';

import { statefulSetController } from '../../../src/policies/rollout-policy.ts';
import { storedMinAvailable } from '../../../src/controller/budgets/budget.ts';
import type { AuditEntry } from '../../testbed/audit-log.ts';
import { KubeResponseError } from '../../testbed/kube-response-error.ts';
import type { KubeObject } from '../../testbed/kube-object.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { runScript } from '../harness/users/follow-page.ts';
import type { RaftCluster } from '../harness/raft-cluster.ts';
import type { Scenario } from '../harness/scenario.ts';
import type { Scene } from '../harness/scene.ts';
import type { Store } from '../harness/stores/store.ts';

/** The API server may need 30 s to discover the parameter kind of a new policy. */
const waitOptions = { timeout: 90_000, interval: 200 };

export const evictions = { disruptionGuard: { evictions: true } } as const;
export const bothGuards = { disruptionGuard: { evictions: true, rollouts: true } } as const;
export const onDeleteStrategy = { updateStrategy: { type: 'OnDelete', rollingUpdate: null } } as const;

export const bypassAdvice = /`(kubectl raft guard bypass .*?)`/;
export const restartAdvice = /`(kubectl raft restart .*?)`/;

const container = '/spec/template/spec/containers/0';

interface Budget extends KubeObject {
  readonly spec: {
    readonly minAvailable?: number;
    readonly selector: {
      readonly matchLabels?: object;
      readonly matchExpressions?: readonly { readonly values: readonly string[] }[];
    };
  };
  readonly status: { readonly observedGeneration?: number; readonly disruptionsAllowed: number };
}

/** A scenario on a bed with `config/rbac-disruption`. */
export function guarded(title: string, run: (scene: Scene, guard: Guard) => Promise<void>): Scenario {
  return {
    title: `disruption guard: ${title}`,
    skipsSnapshots: true,
    run: async (scene) => {
      await scene.suite.crds();
      await scene.suite.permit('rbac-disruption');
      scene.skipTimings();
      await run(scene, new Guard(scene));
    },
  };
}

/** The disruption guard of the RaftCluster `arc`, as Kubernetes enforces it. */
export class Guard {
  readonly #scene: Scene;

  constructor(scene: Scene) {
    this.#scene = scene;
  }

  kubectl(...args: readonly string[]): Promise<string> {
    return this.#scene.suite.kubectl([...args, '-n', this.#scene.namespace]);
  }

  budgets(): Promise<readonly Budget[]> {
    const { suite, namespace } = this.#scene;
    return suite.bed.kube.list<Budget>({ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', namespace });
  }

  /** Waits until exactly these budgets exist. */
  async budgetsAre(...names: readonly string[]): Promise<void> {
    await waitUntil(`the budgets [${names.join(', ')}]`, waitOptions, async () => {
      expect((await this.budgets()).map(({ metadata }) => metadata.name)).toEqual(names);
      return true;
    });
  }

  /** Waits until the operator's budget is this one, and the disruption controller has counted its pods. */
  async needs(minAvailable: number, pods: readonly string[], allowed = pods.length - minAvailable): Promise<void> {
    await waitUntil(`a budget of ${minAvailable} of ${pods.join(', ')}`, waitOptions, async () => {
      const budget = (await this.budgets()).find(({ metadata }) => metadata.name === 'raftcluster-arc');
      expect(budget).toMatchObject({
        spec: {
          minAvailable: storedMinAvailable(minAvailable, pods.length),
          selector: { matchExpressions: [{ values: pods.toSorted() }] },
        },
        status: { observedGeneration: budget?.metadata.generation, disruptionsAllowed: allowed },
      });
      return true;
    });
  }

  async patchSet(spec: object): Promise<void> {
    await this.kubectl('patch', 'statefulset/arc', '-p', JSON.stringify({ spec }));
  }

  async addFlags(...flags: readonly string[]): Promise<void> {
    await this.#patchJson(flags.map((value) => ({ op: 'add', path: `${container}/command/-`, value })));
  }

  async probeAt(path: string): Promise<void> {
    await this.#patchJson([{ op: 'replace', path: `${container}/readinessProbe/httpGet/path`, value: path }]);
  }

  /** Changes the flags and the readiness probe in one revision. */
  async addFlagAndProbe(flag: string, path: string): Promise<void> {
    await this.#patchJson([
      { op: 'add', path: `${container}/command/-`, value: flag },
      { op: 'replace', path: `${container}/readinessProbe/httpGet/path`, value: path },
    ]);
  }

  async #patchJson(patch: readonly object[]): Promise<void> {
    await this.kubectl('patch', 'statefulset/arc', '--type=json', '-p', JSON.stringify(patch));
  }

  async crashLoops(pod: string, times = 3): Promise<void> {
    const restarts = '-o=jsonpath={.status.containerStatuses[0].restartCount}';
    await waitUntil(
      `${pod} to crash-loop`,
      { ...waitOptions, interval: 500 },
      async () => Number(await this.kubectl('get', `pod/${pod}`, restarts)) >= times,
    );
  }

  /** Expects these pods to keep running through `change`, for longer than a pod has to fail before it is replaced. */
  async keepsThrough(store: Store, pods: readonly string[], change: () => Promise<void>): Promise<void> {
    const before = store.uidsOf(pods);
    expect(before).not.toContain(undefined);
    await change();
    for (let poll = 0; poll < 5; poll++) {
      await this.#scene.pollsLater(1).finally(() => {
        const evicted = pods.filter((pod) => this.evicted.includes(pod));
        expectSafe({ evicted, uids: store.uidsOf(pods) }).toEqual({ evicted: [], uids: before });
      });
    }
  }

  async evict(pod: string): Promise<void> {
    await this.#scene.suite.bed.kube.evict(this.#scene.namespace, pod);
  }

  async expectRefused(...pods: readonly string[]): Promise<void> {
    for (const pod of pods) {
      const outcome: unknown = await this.evict(pod).catch((error: unknown) => error);
      expect([pod, outcome instanceof KubeResponseError ? outcome.status : outcome]).toEqual([pod, 429]);
    }
  }

  /** Waits until the admission policy denies the StatefulSet controller a dry-run deletion of this pod. */
  async holds(pod: string): Promise<void> {
    const { suite, namespace } = this.#scene;
    const uri = `/api/v1/namespaces/${namespace}/pods/${pod}?dryRun=All`;
    await waitUntil(`${pod} to be held`, waitOptions, async () => {
      const { stderr } = await suite.bed.kubectl(['delete', '--raw', uri, `--as=${statefulSetController}`]);
      return stderr.includes('denied request');
    });
  }

  /** Waits until the StatefulSet controller has been denied a deletion. */
  async rolloutHeld(): Promise<void> {
    const selector = '--field-selector=reason=FailedDelete';
    await waitUntil('a FailedDelete event', waitOptions, () =>
      this.kubectl('get', 'events', selector, '-o=name').then(Boolean),
    );
  }

  async rolledOut(): Promise<void> {
    await waitUntil('the rollout to finish', { ...waitOptions, timeout: 240_000 }, async () => {
      const path =
        '{.metadata.generation} {.status.observedGeneration} {.spec.replicas} {.status.updatedReplicas} {.status.readyReplicas}';
      const [generation, observed, ...pods] = (await this.kubectl('get', 'sts/arc', `-o=jsonpath=${path}`)).split(' ');
      return generation === observed && new Set(pods).size === 1;
    });
  }

  /** Waits for the condition to offer a command, which is the first group of `pattern`. */
  advised(raft: Pick<RaftCluster, 'status'>, pattern: RegExp): Promise<string> {
    return waitUntil(`the condition to match ${pattern}`, waitOptions, () => {
      const { message = '' } = raft.status.conditions?.find(({ type }) => type === 'DisruptionGuarded') ?? {};
      return pattern.exec(message)?.[1];
    });
  }

  /** Runs such a command as printed. */
  async follow(raft: Pick<RaftCluster, 'status'>, pattern: RegExp): Promise<void> {
    await runScript(this.#scene.suite.bed, await this.advised(raft, pattern));
  }

  async liftAsAdvised(raft: Pick<RaftCluster, 'status'>): Promise<void> {
    await this.follow(raft, /To lift the guard and risk (?:losing )?quorum.*?: (.*)$/);
  }

  /** The pods that the operator has evicted, in order. */
  get evicted(): readonly (string | undefined)[] {
    return this.writes
      .filter(({ subresource, status }) => subresource === 'eviction' && status === 201)
      .map(({ name }) => name);
  }

  /** The number of deletions that the StatefulSet controller was denied. */
  get #denials(): number {
    const { suite, namespace } = this.#scene;
    return suite.bed
      .auditLog()
      .filter((entry) => entry.namespace === namespace && entry.user === statefulSetController && entry.status === 403)
      .length;
  }

  /** Each denied sync doubles the controller's delay, from 5 ms. After these it waits longer than any test. */
  async backOffController(): Promise<void> {
    await waitUntil('20 denied syncs', { ...waitOptions, interval: 20 }, async () => {
      await this.kubectl('annotate', 'statefulset/arc', '--overwrite', `sync=${Date.now()}`);
      return this.#denials >= 20;
    });
  }

  /** Waits until a retry that was scheduled earlier has passed. */
  async controllerIdle(): Promise<void> {
    await waitUntil('a poll interval without a sync', waitOptions, async () => {
      const before = this.#denials;
      await this.#scene.pollsLater(1);
      return this.#denials === before;
    });
  }

  /** The operator's writes in this namespace so far. */
  get writes(): readonly AuditEntry[] {
    const { suite, namespace } = this.#scene;
    const isRead = (verb: string): boolean => ['get', 'list', 'watch'].includes(verb);
    return suite.bed
      .auditLog()
      .filter(
        (entry) => entry.namespace === namespace && entry.user.endsWith(':raftcluster-operator') && !isRead(entry.verb),
      );
  }
}
