import { evidence, text } from '../../api/advice/text.ts';
import type { KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { persistentVolumeClaims, statefulSets } from '../../kube/resource.ts';
import type { Action, OldPvcs, Replicas, Scale } from '../../membership/model/action.ts';
import { symptom } from '../../membership/model/explanation.ts';
import type { Explanation } from '../../membership/model/explanation.ts';
import type { Clock } from '../../ports/clock.ts';
import { StaleReadError } from '../cache/changes.ts';
import type { MemoryStore } from '../cache/memory-store.ts';
import type { CachedCluster } from '../cache/projections.ts';
import type { FreshState } from '../observe/observer.ts';
import type { Execution } from './execution.ts';

/** Milliseconds. The request is conditional on a resourceVersion, so it takes effect immediately or never. */
const scaleTimeout = 1000;
/** Milliseconds until a refused step is retried. The permission may have been granted by then. */
const retryAfter = 10_000;

const guardPolicies: ReadonlySet<string | undefined> = new Set([
  'raftcluster-scale-down-enforce',
  'raftcluster-deletion-guard-scaling',
]);

export interface ScalerOptions {
  readonly client: Pick<KubeClient, 'get' | 'updateScale'>;
  readonly memories: MemoryStore;
  readonly clock: Clock;
}

/** Scales a StatefulSet, on condition that it has not changed since the step was decided. */
export class Scaler {
  readonly #options: ScalerOptions;

  constructor(options: ScalerOptions) {
    this.#options = options;
  }

  /**
   * Whether the scaling step that `action` is, or is part of, can be taken. Changes nothing, and remembers a refusal for the
   * next status. A refusal by the guard does not count: the guard counts a member until it has been removed.
   */
  async preflight(observed: FreshState, action: Action): Promise<boolean> {
    const step = action.kind === 'Scale' ? action : 'preflight' in action && action.preflight;
    if (!step) return true;
    const { cluster } = observed;
    const refusal =
      (step.oldData && (await this.#oldPvcProblem(cluster.namespace, step.oldData))) ??
      (action.kind === 'Scale' ? undefined : await this.#dryRunProblem(observed, step));
    if (refusal === undefined) return true;
    this.#refuse(cluster, step.to, refusal);
    return false;
  }

  /** Throws `StaleReadError` or `KubeError` when the facts must be read again. Remembers a refusal for the next status. */
  async scale({ action, cluster, log }: Execution<Scale>, observed: FreshState): Promise<void> {
    const { set, from, to } = action;
    const refusal = await this.#update(observed, action);
    if (refusal === undefined)
      return log.info({ statefulSet: set, from, to }, `StatefulSet ${set} scaled from ${from} to ${to}`);
    log.warn({ statefulSet: set, from, to }, `StatefulSet ${set} was not scaled: ${refusal.message}`);
    this.#refuse(cluster, to, explainRefusal(refusal));
  }

  async #dryRunProblem(observed: FreshState, step: Replicas): Promise<Explanation | undefined> {
    const refusal = await this.#update(observed, step, true);
    return refusal && !isGuardVerdict(refusal) ? explainRefusal(refusal) : undefined;
  }

  /** Returns the refusal, if any. Throws `StaleReadError` if the StatefulSet changed since it was read. */
  async #update(
    { cluster: { namespace }, versions }: FreshState,
    { set: name, to: replicas }: Replicas,
    dryRun = false,
  ): Promise<KubeError | undefined> {
    const changed = `StatefulSet ${namespace}/${name} has changed since it was read`;
    const resourceVersion = versions.get(name);
    if (resourceVersion === undefined) throw new StaleReadError(changed);
    try {
      const scale = { namespace, name, resourceVersion, replicas };
      await this.#options.client.updateScale(statefulSets, scale, { timeout: scaleTimeout, dryRun });
      return undefined;
    } catch (error) {
      if (!(error instanceof KubeError)) throw error;
      if (error.code === 'conflict') throw new StaleReadError(changed);
      if (error.code !== 'forbidden' && error.code !== 'invalid') throw error;
      return error;
    }
  }

  /** Why the new pod could not start, or why its PVCs cannot be checked. */
  async #oldPvcProblem(namespace: string, { claims, message }: OldPvcs): Promise<Explanation | undefined> {
    try {
      const found = await Promise.all(claims.map(async (claim) => this.#exists(namespace, claim)));
      return found.includes(true) ? message : undefined;
    } catch (error) {
      if (error instanceof KubeError && error.code === 'forbidden') return explainRefusal(error);
      throw error;
    }
  }

  async #exists(namespace: string, name: string): Promise<boolean> {
    try {
      await this.#options.client.get(persistentVolumeClaims, { namespace, name }, { timeout: scaleTimeout });
      return true;
    } catch (error) {
      if (error instanceof KubeError && error.code === 'notFound') return false;
      throw error;
    }
  }

  #refuse(cluster: CachedCluster, to: number, message: Explanation): void {
    const { memories, clock } = this.#options;
    memories.update(cluster, { refusedStep: { message, to, until: clock.now().monotonic + retryAfter } });
  }
}

/**
 * Whether the scale-down guard or the deletion guard has judged the request. Their validations deny with the reason Forbidden,
 * and a policy that cannot be evaluated denies with Invalid. The API server gives the policy's name only in its own text.
 */
function isGuardVerdict(error: KubeError): boolean {
  return (
    error.code === 'forbidden' && guardPolicies.has(/ValidatingAdmissionPolicy '([^']+)'/.exec(error.message)?.[1])
  );
}

/** A policy's denial explains itself. Only the API server's text tells a missing permission from one. */
function explainRefusal(error: KubeError): Explanation {
  const denial = evidence('the API server', error.message);
  if (!/cannot (get|update) resource/.test(error.message)) return text`${denial}`;
  return text`The operator lacks permission for planned scaling: ${symptom({ kind: 'ScalingForbidden' })} (${denial}).`;
}
