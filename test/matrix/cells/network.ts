/** Probes, Services and policies that keep clients or peers from pods that run. */
import { enforceNetwork } from '../network.ts';
import type { PeerNetwork } from '../network.ts';
import type { StoreName } from '../stores/store.ts';
import type { Subject } from '../subject.ts';
import type { Failure, Scenario } from './cell.ts';

/** Seconds that a pod may take to join or to become Ready, before the product looks for a cause. */
const GRACE = 30;

const NETWORKS = {
  etcd: { service: 'etcd', port: 2380 },
  vault: { service: 'vault-internal', port: 8201 },
  nats: { service: 'nats-headless', port: 6222 },
} as const;

const QUERIES_DNS = { notApplicable: 'Its emulator would send a name that the bed withholds to real DNS.' };
const AS_ON_ETCD = { notApplicable: 'The diagnosis is the same as on etcd.' };

export const networkFailures: Readonly<Record<string, Failure>> = {
  'failing-probes': () => failingProbes,
  'unpublished-pods': (store) => {
    if (store === 'vault') return { notApplicable: 'An unsealed pod is Ready without its peers.' };
    const patch = { spec: { publishNotReadyAddresses: false } };
    return cutOff(store, /lacks publishNotReadyAddresses/, (subject, ref) => kubeOf(subject).patch(ref, patch));
  },
  'deleted-service': (store) =>
    store === 'etcd'
      ? cutOff(store, /Service etcd does not exist/, (subject, ref) => kubeOf(subject).delete(ref))
      : AS_ON_ETCD,
  'wrong-selector': (store) =>
    store === 'etcd'
      ? cutOff(store, /selector of Service etcd misses/, (subject, ref) =>
          kubeOf(subject).patch(ref, { spec: { selector: { version: 'old' } } }),
        )
      : AS_ON_ETCD,
  'blocked-peers': (store) =>
    cutOff(store, /NetworkPolicy strict allows no \w+ between peers on port/, (subject, { namespace }) =>
      kubeOf(subject).apply([
        {
          apiVersion: 'networking.k8s.io/v1',
          kind: 'NetworkPolicy',
          metadata: { name: 'strict', namespace },
          spec: { podSelector: {}, ...(store === 'vault' ? ONLY_DNS : ONLY_CLIENTS) },
        },
      ]),
    ),
};

/** As Vault's chart makes it from `server.networkPolicy.egress`. */
const ONLY_DNS = { policyTypes: ['Egress'], egress: [{ ports: [{ port: 53, protocol: 'UDP' }] }] };
const ONLY_CLIENTS = { ingress: [{ ports: [2379, 4222, 8222].map((port) => ({ port })) }] };

/** Every voter starts with a probe that fails. With OnDelete, no rollout stops at the first. */
const failingProbes: Scenario = {
  setup: { strategy: 'OnDelete' },
  isBehindService: true,
  fail: (subject) => reinstall(subject, 1, 'neverReady'),
  canWrite: false,
  disablesVoter: false,
  detection: 45 + GRACE,
  cause: [/no pod of StatefulSet \S+ is Ready/, /a Service sends no client there/],
  alerts: ['RaftClusterNoPodReady'],
  remedy: { title: 'fix the probe', advice: /kubectl describe pod/, apply: (subject) => reinstall(subject, 0, 'good') },
};

async function reinstall(subject: Subject, release: 0 | 1, template: 'good' | 'neverReady'): Promise<void> {
  const { cluster, twin } = subject;
  await subject.tick({ do: 'release', release, template });
  await subject.require('the template to be observed', () =>
    cluster.view.sets(twin.namespace).every(({ metadata, status, spec }) => {
      const isNew = JSON.stringify(spec.template).includes('/missing') === (template === 'neverReady');
      return isNew && status?.observedGeneration === metadata.generation;
    }),
  );
  await subject.lose(twin.store.voters);
}

type Damage = (subject: Subject, service: ReturnType<typeof serviceOf>) => Promise<unknown>;

/** All pods restart after the damage, because open connections outlive it. Only the printed step repairs it. */
function cutOff(store: StoreName, cause: RegExp, damage: Damage): ReturnType<Failure> {
  if (store === 'arc') return QUERIES_DNS;
  const network = NETWORKS[store];
  return {
    setup: { probe: 'cluster' },
    fail: async (subject) => {
      await damage(subject, serviceOf(subject, network));
      const enforce = () => enforceNetwork(subject.cluster, subject.twin.namespace, network);
      // The new pods can start before the next second, and would then find each other.
      await enforce();
      subject.everySecond(enforce);
      await subject.lose(subject.twin.store.voters);
      await subject.wait(GRACE, () => false);
    },
    canWrite: false,
    disablesVoter: true,
    cause: [],
    pluginCause: [cause, /likely cause/],
    alerts: ['RaftClusterQuorumLost', 'RaftClusterStateUnknown'],
  };
}

function serviceOf({ twin: { namespace } }: Subject, { service }: PeerNetwork) {
  return { apiVersion: 'v1', kind: 'Service', namespace, name: service };
}

function kubeOf({ cluster }: Subject) {
  return cluster.bed.kube;
}
