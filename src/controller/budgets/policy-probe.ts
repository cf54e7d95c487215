import { rolloutPolicyName } from '../../api/disruption-guard.ts';
import type { KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { admissionPolicies, admissionPolicyBindings } from '../../kube/resource.ts';
import type { Clock } from '../../ports/clock.ts';
import { describeRefusal } from './permission.ts';

/** How long a result is used, in milliseconds. A problem is rechecked sooner, because somebody may be fixing it. */
const maxAge = { installed: 60_000, problem: 5000 };

const missing =
  `Rollouts are not protected, because the admission policy ${rolloutPolicyName} is not installed: apply ` +
  'config/rbac-disruption, or set disruptionGuard.rollouts to true in the chart.';

/** Whether the admission policy for rollouts is installed. One result serves all RaftClusters. */
export class PolicyProbe {
  readonly #client: Pick<KubeClient, 'get'>;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #onChange: () => void;
  #result: { readonly problem: string | undefined } | undefined;
  #expiresAt = -Infinity;

  constructor(client: Pick<KubeClient, 'get'>, clock: Pick<Clock, 'now'>, onChange: () => void) {
    this.#client = client;
    this.#clock = clock;
    this.#onChange = onChange;
  }

  /** The last result, or undefined before the first. An expired one is renewed in the background. */
  result(): { readonly problem: string | undefined } | undefined {
    if (this.#clock.now().monotonic >= this.#expiresAt) void this.#renew();
    return this.#result;
  }

  async #renew(): Promise<void> {
    this.#expiresAt = Infinity;
    const before = this.#result;
    const problem = await this.#read();
    this.#result = { problem };
    this.#expiresAt = this.#clock.now().monotonic + (problem === undefined ? maxAge.installed : maxAge.problem);
    if (!before || before.problem !== problem) this.#onChange();
  }

  async #read(): Promise<string | undefined> {
    try {
      for (const resource of [admissionPolicies, admissionPolicyBindings])
        await this.#client.get(resource, { name: rolloutPolicyName });
      return undefined;
    } catch (thrown) {
      const error = KubeError.from(thrown, `GET ${rolloutPolicyName}`);
      if (error.code === 'notFound') return missing;
      if (error.code !== 'forbidden' && this.#result) return this.#result.problem;
      return `Rollouts may not be protected. ${describeRefusal('read their admission policy', 'rollouts', error)}`;
    }
  }
}
