import { isDeepStrictEqual } from 'node:util';

import { defaultClientPort } from '../../api/spec-admin.ts';
import { stores } from '../../api/stores.ts';
import type { RaftClusterObject } from '../../controller/cache/resource.ts';
import { jsonField } from '../../kube/kube-object.ts';
import type { StoreFlags } from '../io/arguments.ts';
import { listAt, textAt } from '../kube/api.ts';
import { specOf, validSpecOf } from './manifest.ts';
import type { DiscoveredStore } from './manifest.ts';

type Fields = Readonly<Record<string, unknown>>;

const login = ['tokenSecretRef', 'passwordSecretRef', 'kubernetesAuth', 'username'];
const ca = ['caSecretRef', 'caConfigMapRef'];

/** The fields of `spec.admin` that each flag replaces. */
const replacedBy: readonly (readonly [keyof StoreFlags, readonly string[]])[] = [
  ['port', ['port']],
  ['scheme', ['scheme']],
  ['serverName', ['scheme', 'serverName']],
  ['caSecret', ['scheme', ...ca]],
  ['clientCertSecret', ['scheme', 'clientCertificateSecretRef']],
  ['tokenSecret', login],
  ['passwordSecret', login],
  ['username', ['username']],
];

/**
 * The manifest of an existing RaftCluster, changed only by flags and by StatefulSets that the user named. `untested` lists
 * the fields of `spec.admin` that differ from those with which the pods were queried.
 */
export function updatedManifest(
  existing: RaftClusterObject,
  discovered: DiscoveredStore,
  named: readonly string[],
  flags: StoreFlags,
) {
  const tested: Fields = validSpecOf(discovered).admin;
  const stored = fieldsAt(existing, 'spec', 'admin');
  const replaced = [
    ...replacedBy.flatMap(([flag, fields]) => (flags[flag] === undefined ? [] : fields)),
    ...(flags.scheme === 'HTTP' || flags.clientTls === 'Disabled'
      ? [...ca, 'serverName', 'clientCertificateSecretRef']
      : []),
  ];
  const apiKeySecretRef = jsonField(tested['restApi'], 'apiKeySecretRef');
  const admin: Fields = {
    ...stored,
    ...Object.fromEntries(replaced.map((field) => [field, tested[field]])),
    ...(flags.apiKeySecret && { restApi: { ...fieldsAt(stored, 'restApi'), apiKeySecretRef } }),
    ...updatedClientPort(stored, discovered, flags),
  };
  const compared = new Set(replacedBy.flatMap(([, fields]) => fields));
  const defaults: Fields = { scheme: 'HTTP', port: stores[discovered.group[0].type].port };
  return {
    metadata: metadataOf(existing),
    spec: { ...fieldsAt(existing, 'spec'), members: membersOf(existing, discovered, named, flags), admin },
    untested: [
      ...[...compared].filter(
        (field) => !isDeepStrictEqual(admin[field] ?? defaults[field], tested[field] ?? defaults[field]),
      ),
      ...(isDeepStrictEqual(clientPortIn(admin), clientPortIn(tested)) || !discovered.clientPort ? [] : ['nats']),
    ],
  };
}

function updatedClientPort(stored: Fields, { clientPort }: DiscoveredStore, flags: StoreFlags) {
  const { clientPort: port, clientTls, accountUsersSecret, scheme, serverName, caSecret, clientCertSecret } = flags;
  // These flags change whether the client port uses TLS, or the default of that.
  const setsTls = [clientTls, scheme, serverName, caSecret, clientCertSecret].some((flag) => flag !== undefined);
  const changes = {
    ...(port !== undefined && { port }),
    ...(setsTls && { tls: clientPort?.tls }),
    ...(accountUsersSecret && { accountUsersSecretRef: { name: accountUsersSecret.name } }),
  };
  return clientPort && Object.keys(changes).length > 0 && { nats: { ...fieldsAt(stored, 'nats'), ...changes } };
}

function clientPortIn(admin: Fields): Fields {
  const tls = admin['scheme'] === 'HTTPS' ? 'Enabled' : 'Disabled';
  return { port: defaultClientPort, tls, ...fieldsAt(admin, 'nats') };
}

function membersOf(
  existing: RaftClusterObject,
  discovered: DiscoveredStore,
  named: readonly string[],
  { memberId }: StoreFlags,
) {
  const stored = listAt(existing, 'spec', 'members');
  const nameOf = (member: (typeof stored)[number]) => textAt(member, 'statefulSet') ?? '';
  const added = specOf(discovered).members.filter(
    ({ statefulSet }) => named.includes(statefulSet) && !stored.some((member) => nameOf(member) === statefulSet),
  );
  const kept = stored.map((member) =>
    memberId !== undefined && named.includes(nameOf(member)) ? Object.assign({}, member, { memberId }) : member,
  );
  return [...kept, ...added];
}

/** `kubectl apply` deletes what it applied before and no longer finds. Other labels and annotations stay by themselves. */
function metadataOf({ metadata: { name, namespace, labels, annotations = {} } }: RaftClusterObject) {
  const applied = annotations['kubectl.kubernetes.io/last-applied-configuration'] ?? '';
  const kept = Object.entries(annotations).filter(([key]) => applied.includes(JSON.stringify(key)));
  return { name, namespace, labels, annotations: kept.length > 0 ? Object.fromEntries(kept) : undefined };
}

function fieldsAt(value: unknown, ...path: readonly string[]): Fields {
  return Object.fromEntries(Object.entries(path.reduce(jsonField, value) ?? {}));
}
