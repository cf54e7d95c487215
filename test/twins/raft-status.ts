import { restoreFinding } from '../../src/api/advice/finding.ts';
import type { Finding } from '../../src/api/advice/finding.ts';
import { KubeResponseError } from '../testbed/kube-response-error.ts';
import type { Condition } from './cluster-view.ts';
import type { Cluster } from './cluster.ts';

/** `DisruptionGuarded` comes first. */
export function conditionsOf({ view }: Cluster, namespace: string): readonly Condition[] {
  const rank = ({ type }: Condition) => Number(type !== 'DisruptionGuarded');
  return (view.raftClusters(namespace)[0]?.status?.conditions ?? []).toSorted((a, b) => rank(a) - rank(b));
}

export function statusMessages(cluster: Cluster, namespace: string): readonly string[] {
  const { members = [], absentees = [] } = cluster.view.raftClusters(namespace)[0]?.status ?? {};
  return [...conditionsOf(cluster, namespace), ...members, ...absentees].flatMap(({ message }) => message ?? []);
}

/** The most important first. */
export function findingsOf({ view }: Cluster, namespace: string): readonly Finding[] {
  const [cluster] = view.raftClusters(namespace);
  const site = { namespace, raftCluster: cluster?.metadata.name ?? '' };
  return (cluster?.status?.findings ?? []).map((stored) => restoreFinding(stored, site));
}

/** The status's warning against handing a rollout to Kubernetes. */
export function bypassRiskOf({ view }: Cluster, namespace: string): string | undefined {
  const { rollouts = [] } = view.raftClusters(namespace)[0]?.status?.disruptionGuard ?? {};
  return rollouts.find(({ bypassRisk }) => bypassRisk !== undefined)?.bypassRisk;
}

/** Whether the guard is active, and admission has seen the status. A new policy can take 30 s to find its parameters. */
export async function guardEnforced(cluster: Cluster, namespace: string): Promise<boolean> {
  const guard = conditionsOf(cluster, namespace).find(({ type }) => type === 'DisruptionGuarded');
  if (guard?.status !== 'True') throw new Error(guard?.message ?? 'there is no DisruptionGuarded condition');
  // The last pod by name is a voter on every store.
  const path = `/api/v1/namespaces/${namespace}/pods/${cluster.view.pods(namespace).at(-1)?.metadata.name}`;
  return cluster.bed.kube.connection.send('DELETE', path, { query: { dryRun: 'All' } }).then(
    () => false,
    (error: unknown) => error instanceof KubeResponseError && error.message.includes('denied request'),
  );
}
