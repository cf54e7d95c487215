import { isDeepStrictEqual } from 'node:util';

import { rolloutPolicyName } from '../../api/disruption-guard.ts';
import type { KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { listAt } from '../../kube/kube-object.ts';
import { admissionPolicies, admissionPolicyBindings } from '../../kube/resource.ts';
import type { Clock } from '../../ports/clock.ts';
import { releasesWhileSuspended } from '../cache/rollout-policy.ts';
import { describeRefusal } from './budget.ts';

interface PolicyState {
  readonly problem: string | undefined;
  /** See `releasesWhileSuspended`. */
  readonly isOutdated?: true;
}

/** How long a result is used, in milliseconds. A problem is rechecked sooner, because a user may be fixing it. */
const maxAge = { installed: 60_000, problem: 5000 };
/** How long a result outlasts failed reads, in milliseconds. */
const longestOutage = 180_000;

const notEnforced =
  `Rollouts are not protected, because the binding ${rolloutPolicyName} does not have the validation action Deny: ` +
  'apply config/rbac-disruption again.';
const missing =
  `Rollouts are not protected, because the admission policy ${rolloutPolicyName} is not installed: apply ` +
  'config/rbac-disruption, or set disruptionGuard.rollouts to true in the chart.';

/** Whether the admission policy for rollouts is installed. One result serves all RaftClusters. */
export class PolicyProbe {
  readonly #client: Pick<KubeClient, 'get'>;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #onChange: () => void;
  #result: PolicyState | undefined;
  #expiresAt = -Infinity;
  #readAt = -Infinity;

  constructor(client: Pick<KubeClient, 'get'>, clock: Pick<Clock, 'now'>, onChange: () => void) {
    this.#client = client;
    this.#clock = clock;
    this.#onChange = onChange;
  }

  /** The last result, or undefined before the first. An expired one is renewed in the background. */
  result(): PolicyState | undefined {
    if (this.#clock.now().monotonic >= this.#expiresAt) void this.#renew();
    return this.#result;
  }

  async #renew(): Promise<void> {
    this.#expiresAt = Infinity;
    const before = this.#result;
    const result = await this.#read();
    this.#result = result;
    this.#expiresAt = this.#clock.now().monotonic + (result.problem === undefined ? maxAge.installed : maxAge.problem);
    if (!isDeepStrictEqual(before, result)) this.#onChange();
  }

  async #read(): Promise<PolicyState> {
    try {
      const policy = await this.#client.get(admissionPolicies, { name: rolloutPolicyName });
      const binding = await this.#client.get(admissionPolicyBindings, { name: rolloutPolicyName });
      this.#readAt = this.#clock.now().monotonic;
      const isEnforced = listAt(binding, 'spec', 'validationActions').includes('Deny');
      return {
        problem: isEnforced ? undefined : notEnforced,
        ...(releasesWhileSuspended(policy) && { isOutdated: true }),
      };
    } catch (thrown) {
      const error = KubeError.from(thrown, `GET ${rolloutPolicyName}`);
      if (error.code === 'notFound') return { problem: missing };
      const isRecent = this.#clock.now().monotonic - this.#readAt < longestOutage;
      if (error.code !== 'forbidden' && isRecent && this.#result) return this.#result;
      const cause = describeRefusal('read their admission policy', 'rollouts', error);
      return { problem: `Rollouts may not be protected. ${cause}` };
    }
  }
}
