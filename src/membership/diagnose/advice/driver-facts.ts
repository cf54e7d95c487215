/**
 * The advice on what drivers report. A step that changes a store must have been run on a real server that holds data:
 * docs/development/adding-a-store.md#advice lists those runs.
 */
import { render } from '../../../api/advice/message.ts';
import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import type { Step } from '../../../api/advice/step.ts';
import { sentences } from '../../../api/advice/text.ts';
import type { DriverFact, Observed } from '../../model/driver-fact.ts';
import type { DescribedKind } from './in-words.ts';

/** Needs no assessment, so that it also serves a log and the plugin's own requests. */
export function adviceOnFact(fact: DriverFact, namespace: string): Message {
  const parts = remedies(fact.kind, fact).map((part): string | Step => {
    if (typeof part === 'string') return part;
    const [kind, lead, condition] = part;
    return step({ kind, namespace }, { condition, lead });
  });
  return sentences(...parts);
}

/** `words` are whole sentences on what a driver observed. */
export function withAdvice(words: Message, fact: DriverFact | undefined, namespace: string): Message {
  return sentences(words, fact && adviceOnFact(fact, namespace));
}

/** The message and its advice as one line without a final full stop, where no finding can hold the steps. */
export function describeObserved({ message, fact }: Observed, namespace: string): string {
  return fact ? `${message}. ${render(adviceOnFact(fact, namespace)).slice(0, -1)}` : message;
}

/** A step in words, or a sentence that only explains. */
type Remedy = readonly [kind: DescribedKind, lead: string, condition?: string] | string;

type Fact<Kind> = DriverFact & { readonly kind: Kind };

function remedies<Kind extends DriverFact['kind']>(kind: Kind, fact: Fact<Kind>): readonly Remedy[] {
  return table[kind](fact);
}

const closeCauses = 'The process may have restarted, or a service mesh may require its own mTLS.';
const restoreCa: Remedy = [
  'EditSpec',
  'restore the previous Secret, and see docs/guides/tls-and-auth.md#rotate-a-ca-without-an-outage',
  'If the CA was just replaced',
];
const gatewayPage = 'docs/stores/etcd.md#json-gateway';
const usersSecret = 'the Secret of spec.admin.nats.accountUsersSecretRef';

const table: { readonly [Kind in DriverFact['kind']]: (fact: Fact<Kind>) => readonly Remedy[] } = {
  // A sidecar with strict mTLS closes connections from outside its mesh without a response.
  ConnectionClosed: () => [closeCauses],
  PlainConnectionClosed: () => [['EditSpec', 'set spec.admin.scheme to HTTPS', 'If the store uses TLS'], closeCauses],
  ServerUsesTls: () => [['EditSpec', 'Set spec.admin.scheme to HTTPS']],
  ServerLacksTls: () => [['EditSpec', 'Set spec.admin.scheme to HTTP']],
  NotHttp: () => [['EditSpec', 'Check spec.admin.scheme and spec.admin.port']],
  // With a CA in the spec, a lack of trust more often comes from a Secret that changed under running pods.
  CaUnknown: ({ hasCa }) => [
    ['EditSpec', "Set spec.admin.caSecretRef to the CA that signed the store's certificate"],
    ...(hasCa ? [restoreCa] : []),
  ],
  ClientCertificateRejected: ({ hasCa }) => [
    ['EditSpec', 'Set spec.admin.clientCertificateSecretRef to a valid certificate from a CA the store trusts'],
    ...(hasCa ? [restoreCa] : []),
  ],
  ServerNameDiffers: () => [
    ['EditSpec', "Set spec.admin.serverName to a name in the store's certificate ({pod} stands for the pod name)"],
  ],
  ServerCertificateExpired: () => [['ConfigureStore', "Renew the store's certificate"]],
  ClientCertificateMissing: () => [['EditSpec', 'Set spec.admin.clientCertificateSecretRef']],
  ClientCertificateUnreadable: () => [
    ['EditSpec', 'Check the certificate and private key in the Secret of spec.admin.clientCertificateSecretRef'],
  ],
  ClientPortUsesTls: () => [['EditSpec', 'Set spec.admin.nats.tls to Enabled']],
  ClientPortStartsPlain: () => [
    ['EditSpec', 'Set spec.admin.nats.tls to Disabled, or to Enabled if the server has TLS without handshake_first'],
  ],
  ClientPortSilent: () => [['EditSpec', 'set spec.admin.nats.tls to HandshakeFirst', 'If it has handshake_first']],
  PortWrong: ({ setting }) => [['EditSpec', setting ? `Set spec.admin.port to ${setting}` : 'Check spec.admin.port']],
  PortLoadBalanced: () => [['EditSpec', 'Set spec.admin.port to a port without a load-balancing proxy']],
  PortMayBeGrpcOnly: () => [['EditSpec', 'set spec.admin.port to that port', 'If etcd has --listen-client-http-urls']],
  RestApiPortWrong: () => [['EditSpec', 'Check spec.admin.restApi.port']],
  ComparisonTimedOut: () => [['EditSpec', 'raise spec.admin.requestTimeout', 'If the database is large']],

  TokenMissing: () => ['No token is configured.', ['EditSpec', 'Set spec.admin.tokenSecretRef']],
  TokenUnsendable: () => [['EditSpec', 'Correct the token in its Secret']],
  TokenRejected: () => [['GrantAccess', 'Check that the Secret holds a token of this cluster']],
  TokenNotRenewable: () => [['GrantAccess', 'Use a renewable token']],
  StandbyRedirects: () => [
    ['GrantAccess', 'Check that the token is valid'],
    ['EditSpec', 'set spec.store.type to Vault', 'If the store is Vault'],
  ],
  PasswordMissing: () => [['EditSpec', 'Set spec.admin.passwordSecretRef']],
  LoginRequired: () => [
    'The store requires authentication.',
    ['EditSpec', 'Set spec.admin.passwordSecretRef, and spec.admin.username if the Secret has no username key'],
  ],
  PasswordRejected: () => [['GrantAccess', 'Check the password in the Secret, and the username (spec.admin.username)']],
  PasswordOrPermissionWrong: ({ permission }) => [
    ['GrantAccess', `Check that the user has the password in the Secret and the ${permission} permission`],
  ],
  CredentialsDiffer: ({ settings }) => [['GrantAccess', `Check that the credentials match ${settings.join(' and ')}`]],
  RootRoleMissing: () => [['GrantAccess', 'Grant the user the root role in etcd']],
  CommonNameRejected: () => [
    [
      'EditSpec',
      'Name a client certificate without a common name in spec.admin.clientCertificateSecretRef, ' +
        `and a password in spec.admin.passwordSecretRef (${gatewayPage})`,
    ],
  ],
  PolicyDenies: ({ page }) => [['GrantAccess', `Add the paths in ${page} to the policy of the token`]],
  AuthMethodDenies: () => [
    [
      'GrantAccess',
      'Check that the auth method is enabled at that path, and that it can review tokens with the API server',
    ],
  ],
  RoleDenies: ({ role, identity }) => [['GrantAccess', `Check that role ${role} exists and is bound to ${identity}`]],
  ApiKeyRejected: () => [['EditSpec', 'Set spec.admin.restApi.apiKeySecretRef to a valid API key']],
  ApiKeyForbidden: () => [['EditSpec', 'Set spec.admin.restApi.apiKeySecretRef to a key with those permissions']],
  AccountUserMissing: () => [['GrantAccess', `Add a user of that account to ${usersSecret}`]],
  AccountUserRefused: () => [['GrantAccess', `A user of that account must be in ${usersSecret}`]],
  AccountUsersUnusable: () => [['GrantAccess', `Check ${usersSecret}`]],

  GatewayOff: () => [
    'The JSON gateway of etcd is off, or on another port.',
    [
      'ConfigureStore',
      'Set --enable-grpc-gateway=true in etcd (spec.etcd.enableGRPCGateway with etcd-druid), ' +
        `or set spec.admin.port (${gatewayPage})`,
    ],
  ],
  GatewayRefused: () => [
    'The JSON gateway of etcd cannot connect to etcd. It uses the server certificate as its client certificate.',
    ['ConfigureStore', 'Add the clientAuth usage to the server certificate, and its CA to --trusted-ca-file'],
    'etcd then accepts every client certificate of that CA.',
  ],
  HostRefused: () => [['ConfigureStore', 'Add the pod addresses to --host-whitelist']],
  RateLimited: () => [['ConfigureStore', 'Raise the rate limit quota, or exempt the paths that the operator reads']],
  // The server hides the cause from its clients. Without a step, the finding gets the command that shows the log.
  AuditMayFail: () => [
    'The log of the pod may show a failing audit device, such as a full disk: without a working one, every request fails.',
  ],
  NodeIdNotSent: () => [
    ['ConfigureStore', 'set enable_response_header_raft_node_id = true in Vault', 'If the node is a member'],
  ],
  StreamsUnclustered: () => ['NATS deletes the streams of such a server when it is restarted with clustering.'],
  VersionTooOld: ({ oldest }) => [
    ['UpgradeStore', `Take a snapshot, and upgrade to ${oldest} or newer, one minor version at a time`],
  ],
  VersionCannotRemove: ({ versions }) => [
    ['UpgradeStore', `Upgrade to ${versions}, or see docs/stores/nats.md#scale-down-before-215`],
  ],

  InterestRetention: () => [['MoveReplicas', 'Set the retention to limits meanwhile']],
  SettingUnverified: () => [['MoveReplicas', 'Stop the publishers, and move each stream yourself']],
  UniqueTag: () => [['MoveReplicas', 'Move each stream yourself']],
};
