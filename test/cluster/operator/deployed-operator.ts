import type { KubeObject } from '../../testbed/kube-object.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import type { ProbeResponse } from '../../e2e/harness/operator/observed-operator.ts';
import type { SceneOperator } from '../../e2e/harness/operator/operator-process.ts';
import type { Cluster } from '../cluster.ts';
import type { ClusterPod } from '../pods/pods.ts';

export const OPERATOR = { namespace: 'raftcluster-system', name: 'raftcluster-operator' } as const;

const HEALTH_PORT = 8081;
const METRICS_PORT = 8080;
const TIMEOUT = 60_000;

interface Lease extends KubeObject {
  readonly spec: { readonly holderIdentity?: string | null };
}

/** The operator's Deployment, which watches all namespaces. Scenarios share it, so none of them stops it. */
export class DeployedOperator implements SceneOperator {
  readonly name = OPERATOR.name;
  readonly over = false;
  readonly #cluster: Cluster;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** The logs of all its pods, including deleted ones. */
  get output(): string {
    return this.#cluster.pods.logs(OPERATOR.namespace);
  }

  get lines(): SceneOperator['lines'] {
    const complete = this.output.split('\n').filter((line) => line.startsWith('{') && line.endsWith('}'));
    return complete.map((line) => JSON.parse(line) as SceneOperator['lines'][number]);
  }

  /** When any of its pods first logged this message. Milliseconds since the epoch. */
  loggedAt(message: string): number | undefined {
    const times = this.lines.filter(({ msg }) => msg === message).map(({ time }) => Date.parse(time));
    return times.length === 0 ? undefined : Math.min(...times);
  }

  get pods(): readonly ClusterPod[] {
    return this.#cluster.pods.all.filter(
      ({ metadata }) =>
        metadata.namespace === OPERATOR.namespace && metadata.labels?.['app.kubernetes.io/name'] === this.name,
    );
  }

  /** The pod that the Lease names. */
  async leader(): Promise<ClusterPod> {
    return waitUntil('a leading operator', { timeout: TIMEOUT }, async () => {
      const holder = await this.holder();
      return this.pods.find(({ metadata }) => holder.startsWith(`${metadata.name}_`));
    });
  }

  /** The Lease's holder identity, or empty if it has none. */
  async holder(): Promise<string> {
    const lease = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', ...OPERATOR };
    return (await this.#cluster.kube.find<Lease>(lease))?.spec.holderIdentity ?? '';
  }

  /** The leader's response to `/readyz`. */
  async readyz(): Promise<ProbeResponse> {
    return this.#get(HEALTH_PORT, '/readyz');
  }

  /** The leader's response to `/livez`. */
  async livez(timeoutMs = 5_000): Promise<ProbeResponse> {
    return this.#get(HEALTH_PORT, '/livez', timeoutMs);
  }

  /** The leader's metrics. */
  async metrics(): Promise<string> {
    return (await this.#get(METRICS_PORT, '/metrics')).text;
  }

  async readyzIs(status: number, text: RegExp, timeout = TIMEOUT): Promise<void> {
    await waitUntil(`/readyz to return ${status} ${String(text)}`, { timeout }, async () => {
      const response = await this.readyz();
      return response.status === status && text.test(response.text);
    });
  }

  async #get(port: number, path: string, timeoutMs = 5_000): Promise<ProbeResponse> {
    const address = (await this.leader()).status?.podIP ?? '';
    const response = await fetch(`http://${address}:${port}${path}`, { signal: AbortSignal.timeout(timeoutMs) });
    return { status: response.status, text: await response.text() };
  }

  freeze(): void {
    throw new Error('scenarios share this operator');
  }

  thaw(): void {
    throw new Error('scenarios share this operator');
  }

  async kill(): Promise<void> {
    // It keeps running for the other scenarios.
  }

  async stop(): Promise<void> {
    // It keeps running for the other scenarios.
  }
}
