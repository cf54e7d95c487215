import { manualManager } from '../../manual-change.ts';
import { sh } from '../../shell.ts';
import { local } from './builder.ts';
import type { Shell } from './builder.ts';

interface OfService {
  readonly namespace: string;
  readonly service: string;
}

interface OfPods {
  /** The labels by which their StatefulSet selects them. */
  readonly selector: Readonly<Record<string, string>>;
}

/** A policy isolates its pods in each direction that it names, so it must name only those that are isolated already. */
interface PeerPolicy extends OfPods {
  readonly namespace: string;
  readonly statefulSet: string;
  readonly needsIngress: boolean;
  readonly needsEgress: boolean;
  readonly needsDns: boolean;
}

/** A policy sees the port of the DNS pod, not that of its Service. OpenShift's DNS pods listen on 5353. */
export const dnsPodPorts = [53, 5353] as const;

const dnsPorts = dnsPodPorts.flatMap((port) => [{ port, protocol: 'UDP' }, { port }]);

/** Steps of the plugin that let the pods of a store reach each other. */
export const networkCommands = {
  PublishUnreadyPods: local<OfService>('Changes', (names, shell) =>
    patchService(names, [], { spec: { publishNotReadyAddresses: true } }, shell),
  ),
  // A merge patch would keep the label that is wrong.
  SetServiceSelector: local<OfService & OfPods>('Changes', (names, shell) =>
    patchService(names, ['--type=json'], [{ op: 'replace', path: '/spec/selector', value: names.selector }], shell),
  ),
  CreateHeadlessService: local<OfService & OfPods>('Changes', ({ namespace, service, selector }, shell) => {
    const spec = { clusterIP: 'None', publishNotReadyAddresses: true, selector };
    return create(namespace, { apiVersion: 'v1', kind: 'Service', metadata: { name: service }, spec }, shell);
  }),
  // Policies add up. Changing one that exists could open other pods, and conflict with its chart.
  AllowPeers: local<PeerPolicy>('Changes', (names, shell) => {
    const { namespace, statefulSet, selector, needsIngress, needsEgress, needsDns } = names;
    const podSelector = { matchLabels: selector };
    const egress = [...(needsEgress ? [{ to: [{ podSelector }] }] : []), ...(needsDns ? [{ ports: dnsPorts }] : [])];
    const spec = {
      podSelector,
      ...(needsIngress ? { ingress: [{ from: [{ podSelector }] }] } : { policyTypes: ['Egress'] }),
      ...(egress.length > 0 && { egress }),
    };
    const metadata = { name: `${statefulSet}-peers` };
    return create(namespace, { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata, spec }, shell);
  }),

  EditService: local<OfService>('Changes', () => undefined),
  EditNetworkPolicies: local<{ readonly namespace: string }>('Changes', () => undefined),
} as const;

function patchService({ namespace, service }: OfService, flags: readonly string[], patch: object, { kubectl }: Shell) {
  return kubectl`patch service ${service} -n ${namespace} --field-manager=${manualManager} ${flags} -p ${JSON.stringify(patch)}`;
}

function create(namespace: string, object: object, { kubectl }: Shell): string {
  return `${sh`echo ${JSON.stringify(object)}`} | ${kubectl`create -n ${namespace} --field-manager=${manualManager} -f -`}`;
}
