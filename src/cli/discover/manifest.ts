import { decodeRaftCluster } from '../../api/decode.ts';
import type { RaftClusterSpec } from '../../api/raftcluster.ts';
import { defaultClientPort, defaultRestPort } from '../../api/spec-admin.ts';
import { stores } from '../../api/stores.ts';
import type { Store } from '../../api/stores.ts';
import { memberNameFor } from '../../membership/model/identity.ts';
import { inTermsOfFlags } from '../io/arguments.ts';
import { CommandError } from '../io/outcome.ts';
import type { KeyRef } from '../../controller/observe/container.ts';
import type { Credential, StoreCredentials } from './credentials.ts';
import type { ClientPort } from './hints.ts';
import type { Group } from './workloads.ts';

/** The StatefulSets of a store and the settings for connecting to its pods. */
export interface DiscoveredStore {
  readonly group: Group;
  readonly port: number;
  readonly isTls: boolean;
  readonly clientPort: ClientPort | undefined;
  readonly serverName: string | undefined;
  readonly ca: KeyRef | undefined;
  readonly credentials: StoreCredentials;
  /** `memberId` templates by StatefulSet, for members that are not named after their pods. */
  readonly memberIds: ReadonlyMap<string, string>;
}

/** The spec of a RaftCluster in Observe mode, without fields that have their default value. */
export function specOf(discovered: DiscoveredStore) {
  const { group, memberIds } = discovered;
  const admin = {
    ...endpointOf(discovered),
    ...loginOf(discovered),
    ...restApiOf(discovered),
    ...clientPortOf(discovered),
  };
  return {
    store: { type: group[0].type },
    members: group.map(({ set: { name } }) => ({
      statefulSet: name,
      ...(memberIds.has(name) && { memberId: memberIds.get(name) }),
    })),
    ...(Object.keys(admin).length > 0 && { admin }),
    removal: { mode: 'Observe' },
  };
}

/** The spec as the operator decodes it. Throws `CommandError` if the API server would reject it. */
export function validSpecOf(discovered: DiscoveredStore): RaftClusterSpec {
  const metadata = { name: '-', namespace: '-', uid: '-', resourceVersion: '-', generation: 1, creationTimestamp: '-' };
  const { spec } = decodeRaftCluster({ metadata, spec: specOf(discovered) });
  if ('invalid' in spec) throw new CommandError(`Invalid setting: ${inTermsOfFlags(spec.invalid)}.`);
  return spec;
}

/** The Secret key that holds exactly this credential, if there is one. */
export function secretKeyOf(credential: Credential | undefined): Pick<KeyRef, 'name' | 'key'> | undefined {
  const source = credential?.isEmbedded === true ? credential.copy : credential?.source;
  return source?.kind === 'Secret' ? { name: source.name, key: source.key } : undefined;
}

function endpointOf({ group, port, isTls, serverName, ca, credentials: { certificate, privateKey } }: DiscoveredStore) {
  return {
    ...(port !== stores[group[0].type].port && { port }),
    ...(isTls && { scheme: 'HTTPS' }),
    ...(ca && { [ca.kind === 'Secret' ? 'caSecretRef' : 'caConfigMapRef']: { name: ca.name, key: ca.key } }),
    ...(serverName !== undefined && { serverName }),
    ...(certificate &&
      privateKey && {
        clientCertificateSecretRef: {
          name: certificate.source.name,
          ...(certificate.source.key !== 'tls.crt' && { certificateKey: certificate.source.key }),
          ...(privateKey.source.key !== 'tls.key' && { privateKeyKey: privateKey.source.key }),
        },
      }),
  };
}

function loginOf({ group, credentials: { token, password, username } }: DiscoveredStore) {
  const tokenSecretRef = secretKeyOf(token);
  const passwordSecretRef = secretKeyOf(password);
  if (!passwordSecretRef) return tokenSecretRef && { tokenSecretRef };
  const { source } = username ?? {};
  if (source?.kind === 'Secret' && source.name === passwordSecretRef.name)
    return { passwordSecretRef: { ...passwordSecretRef, usernameKey: source.key } };
  const { auth }: Store = stores[group[0].type];
  // Under the key `password`, the operator would prefer a username in the same Secret to the store's default.
  const name = username?.value ?? auth.username;
  const isImplied = name === auth.username && passwordSecretRef.key !== 'password';
  return { ...(!isImplied && name !== undefined && { username: name }), passwordSecretRef };
}

function restApiOf({ group: [{ hints }], credentials: { apiKey } }: DiscoveredStore) {
  const { restPort: port = defaultRestPort } = hints;
  const restApi = {
    ...(port !== defaultRestPort && { port }),
    ...(apiKey && { apiKeySecretRef: secretKeyOf(apiKey) }),
  };
  return Object.keys(restApi).length > 0 && { restApi };
}

function clientPortOf({ clientPort, isTls, credentials: { accountUsers } }: DiscoveredStore) {
  if (!clientPort) return undefined;
  const { port, tls } = clientPort;
  const nats = {
    ...(port !== defaultClientPort && { port }),
    ...(tls !== (isTls ? 'Enabled' : 'Disabled') && { tls }),
    ...(accountUsers && { accountUsersSecretRef: { name: accountUsers.secret } }),
  };
  return Object.keys(nats).length > 0 && { nats };
}

interface NamedPod {
  readonly ordinal: number;
  /** The member name that the pod reports. */
  readonly member: string;
}

/** A `memberId` template that gives every one of these pods the name that it reports. Undefined if there is none. */
export function deriveMemberId(set: string, namespace: string, pods: readonly NamedPod[]): string | undefined {
  // Use the highest ordinal, because a name may contain 0 for other reasons.
  const [last] = pods.toSorted((a, b) => b.ordinal - a.ordinal);
  if (!last || !/^[-A-Za-z0-9._:@]{1,200}$/.test(last.member)) return undefined;
  const { member, ordinal } = last;
  const replaced = (text: string, placeholder: string): readonly string[] =>
    Array.from(
      member.matchAll(new RegExp(`(?=${RegExp.escape(text)})`, 'g')),
      ({ index }) => member.slice(0, index) + placeholder + member.slice(index + text.length),
    );
  return [...replaced(`${set}-${ordinal}`, '{pod}'), ...replaced(String(ordinal), '{ordinal}').toReversed()]
    .filter((template) => pods.length > 1 || !/[\da-f]\{ordinal\}|\{ordinal\}[\da-f]/.test(template))
    .find((template) =>
      pods.every((pod) => memberNameFor(template, { set, ordinal: pod.ordinal }, namespace) === pod.member),
    );
}
