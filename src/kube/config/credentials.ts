import { getCACertificates } from 'node:tls';

import type { TlsOptions } from '../../ports/http.ts';
import { execCredential, oidcCredential } from './credential-programs.ts';
import type { ProgramCredential, IssuedCredential, Launcher } from './credential-programs.ts';
import { KubeconfigError, readField } from './files.ts';
import type { Cluster, User } from './files.ts';
import type { Selected } from './select.ts';

/** The headers and TLS options that authenticate a request. Certificates may be renewed at any time. */
export interface Authorization {
  readonly headers: Readonly<Record<string, string>>;
  readonly repeatedHeaders?: Readonly<Record<string, readonly string[]>>;
  readonly tls?: TlsOptions | undefined;
}

/** The credentials of one user. Files are read on every call, and a program's result is kept until it expires. */
export class KubeCredentials {
  readonly #selected: Selected;
  readonly #server: URL;
  readonly #launcher: Launcher;
  #issued: IssuedCredential | undefined;

  /** Throws for the combinations of fields that kubectl refuses. */
  constructor(selected: Selected, server: URL, launcher: Launcher) {
    const conflict = conflictsOf(selected, server).find(([, applies]) => Boolean(applies));
    if (conflict) throw new KubeconfigError(conflict[0]);
    this.#selected = selected;
    this.#server = server;
    this.#launcher = launcher;
  }

  async authorize(): Promise<Authorization> {
    const { cluster, user } = this.#selected;
    const { username, password, protocol } = this.#server;
    const { headers, ...repeated } = impersonation(user);
    const inUrl = username === '' ? '' : basic(decodeURIComponent(username), decodeURIComponent(password));
    // As in kubectl, a user's credentials are never sent without TLS.
    if (protocol !== 'https:') return { headers: { ...headers, ...(inUrl && { authorization: inUrl }) }, ...repeated };
    const ca = dataOrFile(cluster, 'certificate-authority');
    const { token, cert, key } = await this.#credential(ca);
    const authorization = inUrl || (token ? `Bearer ${token}` : user.username && basic(user.username, user.password));
    return {
      headers: { ...headers, ...(authorization && { authorization }) },
      ...repeated,
      tls: { ...trust(cluster, ca), ...(cert && key && { cert, key }) },
    };
  }

  async #credential(ca: string): Promise<ProgramCredential> {
    const { cluster, user } = this.#selected;
    const provider = user['auth-provider'];
    const tokenFile = user.tokenFile || (provider?.name === 'tokenFile' ? provider.config['tokenFile'] : '');
    const token = readToken(tokenFile, user.token);
    const cert = dataOrFile(user, 'client-certificate');
    const own = { token, cert, key: cert && dataOrFile(user, 'client-key') };
    if (token || user.username) return own;
    if (this.#issued && this.#issued.expires <= this.#launcher.clock.now().wall) this.#issued = undefined;
    if (provider) return { ...own, ...(this.#issued ??= await oidcCredential(this.#selected, this.#launcher)) };
    if (!user.exec || cert) return own;
    return (this.#issued ??= await execCredential(user.exec, cluster, ca, this.#launcher));
  }
}

function conflictsOf({ cluster, user }: Selected, server: URL): readonly (readonly [string, unknown])[] {
  const both = <F extends string>(entry: Readonly<Record<F | `${F}-data`, string>>, field: F) =>
    [`${field} and ${field}-data are both set`, entry[field] && entry[`${field}-data`]] as const;
  const hasCa = cluster['certificate-authority'] || cluster['certificate-authority-data'];
  const hasCertificate = user['client-certificate'] || user['client-certificate-data'];
  const provider = user['auth-provider']?.name ?? '';
  return [
    both<'certificate-authority'>(cluster, 'certificate-authority'),
    both<'client-certificate'>(user, 'client-certificate'),
    ...(hasCertificate ? [both<'client-key'>(user, 'client-key')] : []),
    ['client-certificate is set without client-key', hasCertificate && !user['client-key'] && !user['client-key-data']],
    [
      'insecure-skip-tls-verify and certificate-authority are both set',
      server.protocol === 'https:' && cluster['insecure-skip-tls-verify'] && hasCa,
    ],
    ['token and username are both set', (user.token || user.tokenFile) && user.username],
    ['exec and auth-provider are both set', user.exec && user['auth-provider']],
    [
      `auth-provider "${provider}" is not supported. Use an exec plugin`,
      user['auth-provider'] && !['oidc', 'tokenFile'].includes(provider),
    ],
    [
      'as-uid, as-groups and as-user-extra require as',
      !user.as && (user['as-uid'] || user['as-groups'].length + Object.keys(user['as-user-extra']).length),
    ],
  ];
}

/** The file takes precedence while it can be read. */
function readToken(file: string | undefined, token: string): string {
  try {
    const found = (file ? readField(file, 'tokenFile').trim() : '') || token.trim();
    if (file && found === '') throw new KubeconfigError('tokenFile is empty');
    return found;
  } catch (error) {
    if (token === '') throw error;
    return token.trim();
  }
}

type PemField = 'certificate-authority' | 'client-certificate' | 'client-key';

function dataOrFile<F extends PemField>(entry: Readonly<Record<NoInfer<F | `${F}-data`>, string>>, field: F): string {
  const path: string = entry[field];
  return path === '' ? entry[`${field}-data`] : readField(path, field);
}

function basic(username: string, password: string): string {
  return `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`;
}

function trust(cluster: Cluster, ca: string): TlsOptions {
  const serverName = cluster['tls-server-name'];
  return {
    ...(serverName && { serverName }),
    ...(cluster['insecure-skip-tls-verify'] ? { insecureSkipVerify: true } : { ca: ca || systemRoots() }),
  };
}

let roots: string | undefined;

/** kubectl trusts the system's CAs, and `SSL_CERT_FILE`. By itself, Node.js trusts only its own list. */
function systemRoots(): string {
  return (roots ??= [...new Set([...getCACertificates('default'), ...getCACertificates('system')])].join('\n'));
}

function impersonation(user: User): Omit<Authorization, 'tls'> {
  if (user.as === '') return { headers: {} };
  // Node.js writes headers as Latin-1, and the API server reads them as UTF-8.
  const bytes = (value: string): string => Buffer.from(value).toString('latin1');
  const escape = (name: string): string => name.replaceAll(/[^\w!#$&'*+.^`|~-]/gu, encodeURIComponent);
  const extras = Object.entries(user['as-user-extra']).map(([name, values]): [string, string[]] => [
    `impersonate-extra-${escape(name)}`,
    values.map(bytes),
  ]);
  return {
    headers: {
      'impersonate-user': bytes(user.as),
      ...(user['as-uid'] && { 'impersonate-uid': bytes(user['as-uid']) }),
    },
    repeatedHeaders: { 'impersonate-group': user['as-groups'].map(bytes), ...Object.fromEntries(extras) },
  };
}
