import type { KubeObject } from '../testbed/kube-object.ts';
import { isReady } from '../twins/cluster-view.ts';
import type { Pod } from '../twins/cluster-view.ts';
import type { Cluster } from '../twins/cluster.ts';

type Labels = Readonly<Record<string, string>>;

interface Service extends KubeObject {
  readonly spec: { readonly selector?: Labels; readonly publishNotReadyAddresses?: boolean };
}

interface Selecting {
  readonly podSelector?: { readonly matchLabels?: Labels };
}

interface Rule {
  readonly from?: readonly Selecting[];
  readonly to?: readonly Selecting[];
  readonly ports?: readonly { readonly port: number }[];
}

interface Policy extends KubeObject {
  readonly spec: Selecting & {
    readonly policyTypes: readonly string[];
    readonly ingress?: readonly Rule[];
    readonly egress?: readonly Rule[];
  };
}

export interface PeerNetwork {
  readonly service: string;
  readonly port: number;
}

/**
 * Stands in for DNS and a network plugin, with none of the product's rules. A pod's name resolves only if the Service, as it
 * is stored now, publishes it, and the policies let its peers connect.
 */
export async function enforceNetwork({ bed, view }: Cluster, namespace: string, { service, port }: PeerNetwork) {
  const [governing, policies] = await Promise.all([
    bed.kube.find<Service>({ apiVersion: 'v1', kind: 'Service', namespace, name: service }),
    bed.kube.list<Policy>({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', namespace }),
  ]);
  const pods = view.pods(namespace);
  const reachable = pods.filter((pod) => publishes(governing, pod) && connects(policies, pod, port));
  bed.hosts.publishOnly(namespace, new Set(reachable.map(({ metadata }) => metadata.uid ?? '')));
}

function publishes(service: Service | undefined, pod: Pod): boolean {
  const { selector, publishNotReadyAddresses = false } = service?.spec ?? {};
  return selector !== undefined && has(pod, selector) && (publishNotReadyAddresses || isReady(pod));
}

/** The pods of a store have the same labels, so each stands for its peers too. */
function connects(policies: readonly Policy[], pod: Pod, port: number): boolean {
  const selects = ({ podSelector }: Selecting) => podSelector !== undefined && has(pod, podSelector.matchLabels ?? {});
  const admits = ({ from, to, ports }: Rule) =>
    ((from ?? to)?.some(selects) ?? true) && (ports?.some((each) => each.port === port) ?? true);
  return (['ingress', 'egress'] as const).every((direction) => {
    const own = policies.filter(
      ({ spec }) => selects(spec) && spec.policyTypes.some((type) => type.toLowerCase() === direction),
    );
    return own.length === 0 || own.some(({ spec }) => spec[direction]?.some(admits) === true);
  });
}

function has({ metadata }: Pod, labels: Labels): boolean {
  return Object.entries(labels).every(([key, value]) => metadata.labels?.[key] === value);
}
