import { z } from 'zod';

import { listByStore, storesWith } from './stores.ts';
import {
  authMountPath,
  authRoleName,
  configMapName,
  durationField,
  secretKeyName,
  secretName,
  serverName,
  serviceAccountName,
  username,
  withRules,
} from './validation.ts';

const kubernetesAuth = z
  .object({
    role: authRoleName.meta({ description: 'Role to log in with.' }),
    mountPath: authMountPath
      .default('kubernetes')
      .meta({ description: 'Path at which the auth method is enabled, without auth/ in front.' }),
    serviceAccountRef: z
      .object({
        name: serviceAccountName.meta({
          description: 'Name of the ServiceAccount, in the namespace of the RaftCluster.',
        }),
      })
      .meta({
        description:
          'ServiceAccount to log in as. The operator needs permission to create tokens for it, and requests them ' +
          "with the audience `raftcluster.dev/NAMESPACE/NAME` of this RaftCluster. The operator's own " +
          'ServiceAccount is refused.',
      }),
  })
  .meta({
    description:
      'Log in with the Kubernetes auth method of the store, instead of using a static token ' +
      `(${storesWith(({ auth }) => auth.kubernetes === true).join(', ')}). See docs/guides/tls-and-auth.md.`,
  });

export type KubernetesAuth = z.output<typeof kubernetesAuth>;

const caSecretRef = z.object({
  name: secretName.meta({ description: 'Name of the Secret, in the namespace of the RaftCluster.' }),
  key: secretKeyName
    .default('ca.crt')
    .meta({ description: 'Key in the Secret that holds the PEM-encoded CA certificates.' }),
});

const caConfigMapRef = z.object({
  name: configMapName.meta({ description: 'Name of the ConfigMap, in the namespace of the RaftCluster.' }),
  key: secretKeyName
    .default('ca.crt')
    .meta({ description: 'Key in the ConfigMap that holds the PEM-encoded CA certificates.' }),
});

const tokenSecretRef = z.object({
  name: secretName.meta({ description: 'Name of the Secret, in the namespace of the RaftCluster.' }),
  key: secretKeyName.default('token').meta({ description: 'Key in the Secret that holds the token.' }),
});

const passwordSecretRef = z.object({
  name: secretName.meta({ description: 'Name of the Secret, in the namespace of the RaftCluster.' }),
  key: secretKeyName.default('password').meta({ description: 'Key in the Secret that holds the password.' }),
  usernameKey: secretKeyName.optional().meta({
    description: 'Key in the Secret that holds the username. Defaults to username, if the Secret has that key.',
  }),
});

const clientCertificateSecretRef = z.object({
  name: secretName.meta({ description: 'Name of the Secret, in the namespace of the RaftCluster.' }),
  certificateKey: secretKeyName.optional().meta({
    description: 'Key in the Secret that holds the PEM-encoded certificate. Defaults to tls.crt.',
  }),
  privateKeyKey: secretKeyName.optional().meta({
    description: 'Key in the Secret that holds the PEM-encoded private key. Defaults to tls.key.',
  }),
});

export const defaultRestPort = 8080;

const restApi = z.object({
  port: z
    .int32()
    .min(1)
    .max(65_535)
    .default(defaultRestPort)
    .meta({ description: 'Port of the REST API on every pod.' }),
  apiKeySecretRef: z
    .object({
      name: secretName.meta({ description: 'Name of the Secret, in the namespace of the RaftCluster.' }),
      key: secretKeyName.default('apiKey').meta({ description: 'Key in the Secret that holds the API key.' }),
    })
    .optional()
    .meta({
      description:
        'API key with the permissions read_collections and read_replicate on all collections. It must not be ' +
        'confined to a Weaviate namespace. Omit it if Weaviate allows anonymous access.',
    }),
});

export const defaultClientPort = 4222;

/** Each one takes a connection whenever the placement of streams is read. */
export const maxAccountUsers = 32;

const nats = z.object({
  port: z.int32().min(1).max(65_535).default(defaultClientPort).meta({ description: 'Client port on every pod.' }),
  tls: z
    .enum(['Disabled', 'Enabled', 'HandshakeFirst'])
    .optional()
    .meta({
      description:
        'Whether the client port uses TLS. Use HandshakeFirst if the server has handshake_first. Defaults to ' +
        'Enabled if spec.admin.scheme is HTTPS, and to Disabled otherwise.',
    }),
  accountUsersSecretRef: z
    .object({ name: secretName.meta({ description: 'Name of the Secret, in the namespace of the RaftCluster.' }) })
    .optional()
    .meta({
      description:
        'One user for each account that has streams, to find streams that only dead servers hold. Keys are ' +
        `usernames and values are passwords, at most ${maxAccountUsers}. Omit it if clients are anonymous.`,
    }),
});

const connection = z.object({
  port: z
    .int32()
    .min(1)
    .max(65_535)
    .optional()
    .meta({
      description:
        'Port of the admin API on each pod. The operator connects to pod IPs, never through a Service. Defaults ' +
        `by store: ${listByStore(({ port }) => port)}.`,
    }),
  scheme: z
    .enum(['HTTP', 'HTTPS'])
    .default('HTTP')
    .meta({ description: 'Protocol of the admin API. Use HTTPS if it serves TLS.' }),
  caSecretRef: caSecretRef.optional().meta({
    description:
      'CA bundle used to verify the server certificates of the pods. Defaults to the public CAs. Requires TLS.',
  }),
  caConfigMapRef: caConfigMapRef.optional().meta({
    description:
      'Like caSecretRef, for a CA bundle in a ConfigMap. The operator needs permission to get that ConfigMap ' +
      '(docs/guides/tls-and-auth.md).',
  }),
  serverName: serverName.optional().meta({
    description:
      'DNS name to verify in the server certificates of the pods. If unset, each certificate must contain the IP ' +
      'of its pod. Use {pod} for the pod name if each pod has its own certificate. Examples: arc.example.com, ' +
      '{pod}.etcd.default.svc. Requires TLS.',
  }),
  clientCertificateSecretRef: clientCertificateSecretRef.optional().meta({
    description:
      'Client certificate for stores that require mutual TLS (etcd: --client-cert-auth). A renewed certificate ' +
      'is picked up without a restart. If etcd authentication is enabled, the certificate must not have a common ' +
      'name. Requires TLS.',
  }),
  tokenSecretRef: tokenSecretRef.optional().meta({
    description:
      'Token for the admin API. Removing members requires admin permission in the store. The token is only sent ' +
      'to pods of the StatefulSets in spec.members. Omit it if the store does not use authentication.',
  }),
  kubernetesAuth: kubernetesAuth.optional(),
  username: username.optional().meta({
    description:
      'Username for passwordSecretRef. Defaults to the username in that Secret if the password is under the key ' +
      `password or usernameKey is set, otherwise to the admin user of the store (${listByStore(({ auth }) => auth.username)}). ` +
      'docs/stores/README.md lists the permissions that the user needs.',
  }),
  passwordSecretRef: passwordSecretRef.optional().meta({
    description:
      `Password for stores that authenticate users (${storesWith(({ auth }) => auth.password).join(', ')}). ` +
      'The password is only sent to pods of the StatefulSets in spec.members.',
  }),
  restApi: restApi.optional().meta({
    description:
      'Weaviate only. The REST API from which the operator reads whether a member holds shards before removing it. ' +
      `Without this field, the operator tries port ${defaultRestPort} anonymously.`,
  }),
  nats: nats.optional().meta({
    description:
      'NATS only. The client port, on which the operator evacuates and removes servers as the system user in ' +
      'passwordSecretRef. The fields port and scheme of spec.admin describe the monitor port. Both ports share the ' +
      'CA, serverName and client certificate.',
  }),
  requestTimeout: durationField('Timeout for a read request to one pod.', '5s', { from: '1s', to: '30s' }),
  removeTimeout: durationField(
    'Timeout for a removal request. The operator always verifies the result in the Raft configuration, ' +
      'regardless of the response.',
    '20s',
    { from: '15s', to: '120s' },
  ),
  pollInterval: durationField('How often the operator polls every member when no event triggers a reconcile.', '60s', {
    from: '10s',
    to: '1h',
  }),
});

type Connection = z.output<typeof connection>;

/** How the client port of NATS uses TLS. */
export function clientPortTls({ scheme, nats: options }: Connection): 'Disabled' | 'Enabled' | 'HandshakeFirst' {
  return options?.tls ?? (scheme === 'HTTPS' ? 'Enabled' : 'Disabled');
}

function onlyWithTls(field: 'caSecretRef' | 'caConfigMapRef' | 'serverName' | 'clientCertificateSecretRef') {
  return {
    cel: `self.scheme == 'HTTPS' || !has(self.${field}) || has(self.nats) && has(self.nats.tls) && self.nats.tls != 'Disabled'`,
    message: `has no effect with scheme HTTP: set spec.admin.scheme to HTTPS, or remove ${field}. For NATS, spec.admin.nats.tls also enables it`,
    holds: (admin: Connection) =>
      admin.scheme === 'HTTPS' || admin[field] === undefined || clientPortTls(admin) !== 'Disabled',
    field,
  };
}

export const admin = withRules(
  connection,
  onlyWithTls('caSecretRef'),
  onlyWithTls('caConfigMapRef'),
  onlyWithTls('serverName'),
  onlyWithTls('clientCertificateSecretRef'),
  {
    cel: '!has(self.caSecretRef) || !has(self.caConfigMapRef)',
    message: 'cannot be used together with caSecretRef: remove one of them',
    holds: (given: Connection) => given.caSecretRef === undefined || given.caConfigMapRef === undefined,
    field: 'caConfigMapRef',
  },
  {
    cel: '!has(self.username) || has(self.passwordSecretRef)',
    message: 'has no effect without a password: add passwordSecretRef, or remove username',
    holds: (given: Connection) => given.username === undefined || given.passwordSecretRef !== undefined,
    field: 'username',
  },
  {
    cel: '!has(self.tokenSecretRef) || !has(self.passwordSecretRef)',
    message: 'cannot be used together with tokenSecretRef: remove one of them',
    holds: (given: Connection) => given.tokenSecretRef === undefined || given.passwordSecretRef === undefined,
    field: 'passwordSecretRef',
  },
  {
    cel: '!has(self.tokenSecretRef) || !has(self.kubernetesAuth)',
    message: 'cannot be used together with tokenSecretRef: remove one of them',
    holds: (given: Connection) => given.tokenSecretRef === undefined || given.kubernetesAuth === undefined,
    field: 'kubernetesAuth',
  },
)
  .prefault({})
  .meta({ description: 'How to connect to the admin API of the pods.' });
