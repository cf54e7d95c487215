import { serverName } from '../stores.ts';
import type { Store } from '../stores.ts';
import { fields, items, managedBy } from './managed-fields.ts';
import { adminPort, guardPollInterval, nameOf, namespaceOf, removalDelay, uidOf } from './numbering.ts';

const apiVersion = 'raftcluster.dev/v1alpha1';

const allGuards = {
  scaleDownGuard: 'Enforce',
  disruptionGuard: { evictions: true, rollouts: true, spareVoters: 0, pollInterval: `${guardPollInterval}s` },
  deletionGuard: { volumes: true, pods: true },
};

/** Includes the API server's defaults and managed fields. Those of the status are larger than a small status. */
export function raftCluster(cluster: number, store: Store, isGuarded: boolean): object {
  const members = [0, 1, 2, 3, 4].map((ordinal) => `${nameOf(cluster)}-${ordinal}`);
  const name = nameOf(cluster);
  const tls = {
    scheme: 'HTTPS',
    serverName,
    caSecretRef: { name, key: 'ca.crt' },
    clientCertificateSecretRef: { name },
  };
  const [type, access] = store === 'etcd-tls' ? ['Etcd', tls] : ['Arc', { scheme: 'HTTP' }];
  return {
    apiVersion,
    kind: 'RaftCluster',
    metadata: {
      name,
      namespace: namespaceOf(cluster),
      uid: uidOf(1, cluster),
      generation: 1,
      creationTimestamp: `${new Date().toISOString().slice(0, 19)}Z`,
      managedFields: [
        managedBy('kubectl', apiVersion, { 'f:spec': fields('members', 'removal', 'store') }),
        managedBy('operator', apiVersion, { 'f:status': ofStatus(members) }, 'status'),
      ],
    },
    spec: {
      store: { type },
      members: [{ statefulSet: nameOf(cluster), memberId: '{pod}' }],
      admin: { port: adminPort, ...access, requestTimeout: '5s', removeTimeout: '20s', pollInterval: '60s' },
      removal: { mode: 'Automatic', delay: `${removalDelay}s`, minVoters: 1, maxPerHour: 8 },
      decommission: [],
      scaleDownGuard: 'Off',
      suspend: false,
      ...(isGuarded && allGuards),
    },
  };
}

function ofStatus(members: readonly string[]): Readonly<Record<string, object>> {
  const ofCondition = fields('lastTransitionTime', 'message', 'observedGeneration', 'reason', 'status', 'type');
  const ofMember = fields('id', 'live', 'message', 'reason', 'since', 'suffrage', 'verdict');
  return {
    ...fields('faultTolerance', 'leader', 'liveVoters', 'observedGeneration', 'quorum', 'term', 'voters'),
    'f:conditions': items('type', ['Ready', 'MembersInSync', 'Reconciling', 'Stalled'], ofCondition),
    'f:members': items('id', members, ofMember),
  };
}
