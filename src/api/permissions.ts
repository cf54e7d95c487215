/**
 * What the operator's roles grant, by the feature that needs it. `kubectl raft check` verifies these rules, and a test
 * holds the roles in `config` to them.
 */
import { rolloutPolicyName } from './disruption-guard.ts';

export interface Rule {
  readonly group: string;
  /** The plural, and a subresource after a slash. */
  readonly resource: string;
  readonly verbs: readonly string[];
  /** The only object that the rule covers. */
  readonly name?: string;
  readonly isClusterScoped?: true;
}

const read = ['get', 'list', 'watch'];
const getPvcs = { group: '', resource: 'persistentvolumeclaims', verbs: ['get'] };
const getPolicy = {
  group: 'admissionregistration.k8s.io',
  verbs: ['get'],
  name: rolloutPolicyName,
  isClusterScoped: true,
} as const;

export const operatorRules = {
  basic: [
    { group: 'raftcluster.dev', resource: 'raftclusters', verbs: read },
    { group: 'apps', resource: 'statefulsets', verbs: read },
    { group: '', resource: 'pods', verbs: read },
    { group: 'raftcluster.dev', resource: 'raftclusters/status', verbs: ['update'] },
    { group: 'events.k8s.io', resource: 'events', verbs: ['create', 'patch'] },
  ],
  /** In the namespace of the Lease. */
  leaderElection: [{ group: 'coordination.k8s.io', resource: 'leases', verbs: ['get', 'create', 'update'] }],
  /** Granted by default. Only the Secrets that a spec names are required, and without PVCs the advice is more cautious. */
  optional: [{ group: '', resource: 'secrets', verbs: ['get'] }, getPvcs],
  scaling: [{ group: 'apps', resource: 'statefulsets/scale', verbs: ['update'] }, getPvcs],
  lostDisks: [getPvcs, { group: '', resource: 'persistentvolumes', verbs: ['get'], isClusterScoped: true }],
  evictions: [
    { group: 'policy', resource: 'poddisruptionbudgets', verbs: [...read, 'create', 'update', 'delete'] },
    { group: '', resource: 'persistentvolumeclaims', verbs: ['list', 'watch'] },
  ],
  rollouts: [
    { group: '', resource: 'pods/eviction', verbs: ['create'] },
    { group: 'apps', resource: 'statefulsets/status', verbs: ['patch'] },
    { ...getPolicy, resource: 'validatingadmissionpolicies' },
    { ...getPolicy, resource: 'validatingadmissionpolicybindings' },
  ],
} as const satisfies Record<string, readonly Rule[]>;

export type Feature = keyof typeof operatorRules;
