import type { RaftClusterSpec } from '../../api/raftcluster.ts';
import type { KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { field } from '../../kube/kube-object.ts';
import { secrets } from '../../kube/resource.ts';

/** What a spec's Secrets hold, or why that cannot be known. Never logged, never in a message. */
export type Credentials =
  | ReadCredentials
  /** Names the Secret and the cure. */
  | { readonly kind: 'missing'; readonly message: string };

interface ReadCredentials {
  readonly kind: 'read';
  readonly token?: string;
  /** For Weaviate's REST API. */
  readonly apiKey?: string;
  readonly password?: string;
  /** Whose password it is, where its Secret says so, as one of type kubernetes.io/basic-auth does. */
  readonly username?: string;
  /** PEM, as is the next one. */
  readonly ca?: string;
  readonly client?: { readonly cert: string; readonly key: string };
}

/** Reads the Secrets that `spec.admin` names, in the namespace of the RaftCluster. Throws `KubeError` when the API server cannot say. */
export async function readCredentials(
  client: Pick<KubeClient, 'get'>,
  namespace: string,
  { tokenSecretRef, passwordSecretRef, caSecretRef, clientCertificateSecretRef, restApi }: RaftClusterSpec['admin'],
  signal: AbortSignal,
): Promise<Credentials> {
  const read = async (name: string): Promise<Values> => readSecret(client, { namespace, name }, signal);
  const readKey = async ({ name, key }: SecretKey): Promise<string> => (await read(name))(key);
  const readUser = async ({ name, key }: SecretKey): Promise<Pick<ReadCredentials, 'username' | 'password'>> => {
    const values = await read(name);
    const username = values('username', 'optional');
    return { password: values(key), ...(username !== '' && { username }) };
  };
  const readPair = async (name: string): Promise<ReadCredentials['client']> => {
    // Both of one read: when they are renewed, those of two may not belong together.
    const values = await read(name);
    return { cert: values('tls.crt'), key: values('tls.key') };
  };
  try {
    const [token, apiKey, user, ca, pair] = await Promise.all([
      tokenSecretRef && readKey(tokenSecretRef),
      restApi?.apiKeySecretRef && readKey(restApi.apiKeySecretRef),
      passwordSecretRef && readUser(passwordSecretRef),
      caSecretRef && readKey(caSecretRef),
      clientCertificateSecretRef && readPair(clientCertificateSecretRef.name),
    ]);
    return {
      kind: 'read',
      ...(token !== undefined && { token }),
      ...(apiKey !== undefined && { apiKey }),
      ...user,
      ...(ca !== undefined && { ca }),
      ...(pair && { client: pair }),
    };
  } catch (error) {
    if (error instanceof MissingSecret) return { kind: 'missing', message: error.message };
    throw error;
  }
}

type SecretKey = NonNullable<RaftClusterSpec['admin']['tokenSecretRef']>;

/**
 * The value of a key, without the line break that editors and `echo` leave behind. Throws `MissingSecret` without one, unless
 * it is optional: then it is empty.
 */
type Values = (key: string, need?: 'optional') => string;

class MissingSecret extends Error {}

async function readSecret(
  client: Pick<KubeClient, 'get'>,
  { namespace, name }: { readonly namespace: string; readonly name: string },
  signal: AbortSignal,
): Promise<Values> {
  const secret = await client.get(secrets, { namespace, name }, { signal }).catch((thrown: unknown) => {
    const error = KubeError.from(thrown, `GET secrets ${namespace}/${name}`);
    if (error.code === 'notFound') throw new MissingSecret(`Secret ${name} does not exist in namespace ${namespace}.`);
    if (error.code === 'forbidden') {
      throw new MissingSecret(`The operator may not read Secret ${name} in namespace ${namespace}.`);
    }
    throw error;
  });
  return (key, need) => {
    const encoded = field(field(secret, 'data'), key);
    const value = typeof encoded === 'string' ? Buffer.from(encoded, 'base64').toString('utf8').trim() : '';
    if (value === '' && need !== 'optional')
      throw new MissingSecret(`Secret ${name} has no key ${key}, or nothing in it.`);
    return value;
  };
}
