import { base64, noCa, serverAt, trusted } from './form.ts';
import type { Forms } from './form.ts';
import { certificates, jwt } from './servers.ts';

const { root, intermediate, unrelated, alice, bob } = certificates;
const token = 'canary-main';
const plain = 'http://127.0.0.1:{plain}';
const named = { server: serverAt('named'), 'tls-server-name': 'api.internal' };
/** The proxy variables do not apply to loopback addresses. Without a proxy, this address also reaches only loopback. */
const notLoopback = { ...named, server: 'https://0.0.0.0:{named}' };
const caData = (pem: string) => ({ 'certificate-authority-data': base64(pem) });
const socks = 'socks5://127.0.0.1:{socksProxy}';
const extensions = [{ name: 'tool', extension: { any: ['thing'] } }];

export const clusterForms: Forms = {
  'server and certificate-authority-data': {},
  'server with a trailing slash': { cluster: { server: `${serverAt('main')}/` } },
  'server with a path': { cluster: { server: `${serverAt('main')}/k8s/clusters/c-1` } },
  'server with a path and a query': { cluster: { server: `${serverAt('main')}/k8s/?a=b` } },
  'server with a password': {
    cluster: { server: 'https://me:canary%40@127.0.0.1:{main}' },
    user: { 'client-certificate': 'alice.crt', 'client-key': 'alice.key' },
    tunnelLikeRequests: true,
  },
  'server with plain HTTP, which gets no credentials': { cluster: { server: plain }, user: { token, as: 'jane' } },
  'server without a scheme': { cluster: { server: '127.0.0.1:{plain}' } },
  'certificate-authority, relative': { cluster: { ...noCa, 'certificate-authority': 'ca.crt' } },
  'certificate-authority, absolute': { cluster: { ...noCa, 'certificate-authority': '{home}/.kube/ca.crt' } },
  'certificate-authority, missing': {
    cluster: { ...noCa, 'certificate-authority': 'missing' },
    refused: 'cannot read certificate-authority',
  },
  'certificate-authority in both forms': {
    cluster: { 'certificate-authority': 'ca.crt' },
    refused: 'certificate-authority and certificate-authority-data',
  },
  'certificate-authority-data, not base64': {
    cluster: { 'certificate-authority-data': root.cert },
    refused: 'cluster.certificate-authority-data',
  },
  'a bundle of CAs': { cluster: caData(`# ours\n${unrelated.cert}${root.cert}`) },
  'a CA with CRLF': { cluster: caData(root.cert.replaceAll('\n', '\r\n')) },
  'an intermediate CA': { cluster: { server: serverAt('chained'), ...caData(intermediate.cert) } },
  'a wrong CA': { cluster: caData(unrelated.cert), refused: 'unknown CA' },
  'no CA': { cluster: noCa, refused: 'unknown CA' },
  'a CA of the system': { cluster: noCa, env: { SSL_CERT_FILE: '{home}/.kube/ca.crt' }, needsOwnProcess: true },
  'insecure-skip-tls-verify': { cluster: { ...noCa, 'insecure-skip-tls-verify': true } },
  'insecure-skip-tls-verify: yes': { cluster: { ...noCa, 'insecure-skip-tls-verify': 'yes' } },
  'insecure-skip-tls-verify: no': { cluster: { ...noCa, 'insecure-skip-tls-verify': 'no' }, refused: 'unknown CA' },
  'insecure-skip-tls-verify with a CA': {
    cluster: { 'insecure-skip-tls-verify': true },
    refused: 'insecure-skip-tls-verify',
  },
  'tls-server-name': { cluster: named },
  'tls-server-name as an address': { cluster: { server: 'https://localhost:{main}', 'tls-server-name': '127.0.0.1' } },
  'tls-server-name as a wrong address': { cluster: { 'tls-server-name': '127.0.0.2' }, refused: 'another name' },
  'tls-server-name, missing': { cluster: { server: serverAt('named') }, refused: 'another name' },
  'proxy-url: http': { cluster: { 'proxy-url': 'http://127.0.0.1:{httpProxy}' } },
  'proxy-url: http with a password': { cluster: { 'proxy-url': 'http://me:canary%2F%40@127.0.0.1:{httpProxy}' } },
  'proxy-url: http with only a username': {
    cluster: { 'proxy-url': 'http://canary@127.0.0.1:{httpProxy}' },
    tunnelLikeRequests: true,
  },
  'proxy-url: https': { cluster: { 'proxy-url': 'https://127.0.0.1:{httpsProxy}' } },
  'proxy-url: socks5': { cluster: { 'proxy-url': socks } },
  'proxy-url: socks5 with a password': { cluster: { 'proxy-url': 'socks5://me:canary%2F@127.0.0.1:{socksProxy}' } },
  'proxy-url: socks5 to a name': { cluster: { ...named, server: 'https://localhost:{named}', 'proxy-url': socks } },
  'proxy-url: socks5 to IPv6': { cluster: { ...named, server: 'https://[::1]:{named}', 'proxy-url': socks } },
  'proxy-url: socks5 to plain HTTP': { cluster: { server: plain, 'proxy-url': socks } },
  'proxy-url: socks5 with a wrong CA': {
    cluster: { ...caData(unrelated.cert), 'proxy-url': socks },
    refused: 'unknown CA',
  },
  'proxy-url: ftp': { cluster: { 'proxy-url': 'ftp://me:canary@127.0.0.1:{httpProxy}' }, refused: 'proxy-url' },
  HTTPS_PROXY: { cluster: notLoopback, env: { HTTPS_PROXY: '127.0.0.1:{httpProxy}' } },
  'https_proxy with socks5': { cluster: notLoopback, env: { https_proxy: socks } },
  NO_PROXY: { cluster: notLoopback, env: { HTTPS_PROXY: socks, NO_PROXY: '0.0.0.0/8' } },
  'disable-compression': { cluster: { 'disable-compression': true } },
  'extensions, preferences and unknown fields': {
    cluster: { extensions, unknown: 1 },
    user: { token, extensions },
    context: { extensions },
    config: { extensions, preferences: { colors: true, extensions } },
  },
};

const v1 = 'client.authentication.k8s.io/v1';
const exec = (fields: object = {}) => ({
  exec: { apiVersion: v1, command: 'login', interactiveMode: 'Never', ...fields },
});
const pairFiles = { 'client-certificate': 'alice.crt', 'client-key': 'alice.key' };
export const pairData = { 'client-certificate-data': base64(bob.cert), 'client-key-data': base64(bob.key) };
const oidc = {
  'idp-issuer-url': serverAt('other'),
  'idp-certificate-authority-data': base64(root.cert),
  'client-id': 'kubectl',
};

export const userForms: Forms = {
  'client-certificate and client-key': { user: pairFiles },
  'client-certificate-data and client-key-data': { user: pairData },
  'a certificate and its key in one file': {
    user: { 'client-certificate': '../both', 'client-key': '../both' },
    files: { both: alice.key + alice.cert },
  },
  'a certificate with a token': { user: { ...pairData, token } },
  'a certificate without a key': { user: { 'client-certificate': 'alice.crt' }, refused: 'without client-key' },
  'a key in the field for its path': { user: { ...pairFiles, 'client-key': 'canary' }, refused: 'read client-key' },
  tokenFile: { user: { tokenFile: 'token' } },
  'tokenFile and token': { user: { tokenFile: 'token', token } },
  'tokenFile, missing': { user: { tokenFile: 'missing' }, refused: 'cannot read tokenFile' },
  'tokenFile, missing, and token': { user: { tokenFile: 'missing', token } },
  'username and password': { user: { username: 'mé', password: 'canary:1' } },
  'username and token': { user: { username: 'me', password: 'canary', token }, refused: 'token and username' },
  as: { user: { token, as: 'zoë 李' } },
  'as-uid, as-groups and as-user-extra': {
    user: { token, as: 'jane', 'as-uid': 'u1', 'as-groups': ['a, b', 'é'], 'as-user-extra': { 'x.io/é%': ['1', '2'] } },
  },
  'as-groups without as': { user: { token, 'as-groups': ['a'] }, refused: 'as-groups' },
  'auth-provider: oidc': {
    user: { 'auth-provider': { name: 'oidc', config: { ...oidc, 'id-token': jwt(4_000_000_000) } } },
  },
  'auth-provider: oidc, expired without a refresh token': {
    user: { 'auth-provider': { name: 'oidc', config: { ...oidc, 'id-token': jwt(1) } } },
    refused: 'id-token',
  },
  'auth-provider: oidc, expired with a refresh token': {
    user: { 'auth-provider': { name: 'oidc', config: { ...oidc, 'id-token': jwt(1), 'refresh-token': 'canary' } } },
  },
  'auth-provider: gcp': { user: { 'auth-provider': { name: 'gcp' } }, refused: 'auth-provider "gcp"' },
  exec: { user: exec() },
  'exec.apiVersion: v1beta1': {
    user: exec({ apiVersion: `${v1}beta1`, interactiveMode: undefined, args: null, env: null }),
  },
  'exec.apiVersion: v1alpha1': { user: exec({ apiVersion: `${v1}alpha1` }), refused: 'exec.apiVersion' },
  'exec.command, relative': { user: exec({ command: '../bin/login' }) },
  'exec.args and exec.env': { user: exec({ args: ['a b', '', '$HOME'], env: [{ name: 'EXTRA', value: 'x=y' }] }) },
  'exec.provideClusterInfo': { user: exec({ provideClusterInfo: true }) },
  'exec.provideClusterInfo with every field': {
    user: exec({ provideClusterInfo: true }),
    cluster: {
      ...named,
      ...noCa,
      'certificate-authority': 'ca.crt',
      'proxy-url': socks,
      'disable-compression': true,
      extensions: [{ name: 'client.authentication.k8s.io/exec', extension: { audience: ['a', 1, null] } }],
    },
  },
  'exec.installHint': { user: exec({ command: 'missing', installHint: 'Install it.' }), refused: 'Install it.' },
  'exec.interactiveMode: Always': {
    user: exec({ command: 'login-with-prompt', interactiveMode: 'Always' }),
    typed: '1234\n',
  },
  'exec.interactiveMode: Always, without a terminal': {
    user: exec({ interactiveMode: 'Always' }),
    refused: 'exec.interactiveMode',
  },
  'exec.interactiveMode: IfAvailable': {
    user: exec({ command: 'login-with-prompt', interactiveMode: 'IfAvailable' }),
    typed: '1234\n',
  },
  'exec.interactiveMode: IfAvailable, without a terminal': { user: exec({ interactiveMode: 'IfAvailable' }) },
  'exec.interactiveMode: Never, on a terminal': { user: exec(), typed: '' },
  'exec that returns a certificate': { user: exec({ command: 'login-with-certificate' }) },
  'exec that returns an expired token': {
    user: exec({ env: [{ name: 'MORE', value: ',"expirationTimestamp":"2020-01-01T00:00:00Z"' }] }),
  },
  'exec that fails': { user: exec({ command: 'false', args: ['canary'] }), refused: 'exec.command false failed' },
  'exec that prints a bare token': { user: exec({ command: 'echo', args: ['canary'] }), refused: 'ExecCredential' },
  'exec with a token': { user: { ...exec({ command: 'false' }), token } },
  'exec with a certificate': { user: { ...exec({ command: 'false' }), ...pairData } },
};

export const contextForms: Forms = {
  namespace: { context: { namespace: 'demo' } },
  'current-context': { config: { 'current-context': 'other' } },
  'current-context, unknown': { config: { 'current-context': 'gone' }, refused: 'no context "gone"' },
  'a context with an unknown user': { context: { user: 'gone' }, refused: 'no user "gone"' },
  'a context without a user': { context: { user: undefined }, cluster: { server: plain } },
  'unused entries that are incomplete': {
    config: {
      clusters: [{ name: 'empty' }, { name: 'main', cluster: { server: serverAt('main'), ...trusted } }],
      contexts: [
        { name: 'empty', context: { cluster: '', user: '' } },
        { name: 'main', context: { cluster: 'main', user: 'other' } },
      ],
    },
    user: { tokenFile: 'missing', 'auth-provider': { name: 'gcp' } },
  },
  'a name that is used twice': { config: { users: [{ name: 'main' }, { name: 'main' }] }, refused: '"main" twice' },
};
