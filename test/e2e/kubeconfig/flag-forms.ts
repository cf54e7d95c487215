import { pairData } from './field-forms.ts';
import { noCa, serverAt } from './form.ts';
import type { Forms } from './form.ts';

const ca = '--certificate-authority={home}/.kube/ca.crt';
const pair = ['--client-certificate={home}/.kube/alice.crt', '--client-key', '{home}/.kube/alice.key'];
const impersonating = { token: 'canary', as: 'jane', 'as-groups': ['old'], 'as-user-extra': { a: ['1'], b: ['2'] } };
const failing = { apiVersion: 'client.authentication.k8s.io/v1beta1', command: 'false' };

export const flagForms: Forms = {
  '--context': { flags: ['--context', 'other'] },
  '--context, unknown': { flags: ['--context=gone'], refused: 'no context "gone"' },
  '--cluster': { flags: ['--cluster=other'] },
  '--cluster, unknown': { flags: ['--cluster=gone'], refused: 'no cluster "gone"' },
  '--user': { flags: ['--user=other'] },
  '--user, unknown': { flags: ['--user=gone'], refused: 'no user "gone"' },
  '--cluster and --user without a context': {
    config: { 'current-context': '' },
    flags: ['--cluster=other', '--user=main'],
  },
  '--namespace': { context: { namespace: 'demo' }, flags: ['--namespace=flag'] },
  '--server, which clears tls-server-name': {
    cluster: { 'tls-server-name': 'api.internal' },
    flags: ['--server', serverAt('other')],
  },
  '-s': { flags: [`-s=${serverAt('other')}`] },
  'flags without any file': { env: { KUBECONFIG: 'missing' }, flags: ['-s', serverAt('main'), ca, '--token=canary'] },
  'empty values': { flags: ['--context=', '--token=', '--server=', '--as=', '--kubeconfig=', '--namespace='] },
  '--tls-server-name': { flags: [`--server=${serverAt('named')}`, '--tls-server-name=api.internal'] },
  '--certificate-authority': { cluster: { ...noCa, 'insecure-skip-tls-verify': true }, flags: [ca] },
  'a relative path in a flag': {
    cluster: noCa,
    flags: ['--certificate-authority=.kube/ca.crt'],
    needsOwnProcess: true,
  },
  '--insecure-skip-tls-verify': { cluster: { server: serverAt('named') }, flags: ['--insecure-skip-tls-verify'] },
  '--insecure-skip-tls-verify=false': {
    cluster: { server: serverAt('named') },
    flags: ['--insecure-skip-tls-verify=false'],
    refused: 'another name',
  },
  '--proxy-url': { flags: ['--proxy-url=socks5://127.0.0.1:{socksProxy}'] },
  '--client-certificate and --client-key': { user: pairData, flags: pair },
  '--token': { flags: ['--token', 'canary-flag'] },
  '--token with tokenFile': { user: { tokenFile: 'token' }, flags: ['--token=canary-flag'] },
  '--token with exec': { user: { exec: failing }, flags: ['--token=canary-flag'] },
  '--token with an unknown user': { context: { user: 'gone' }, flags: ['--token=canary-flag'] },
  '--username and --password': { user: {}, flags: ['--username=me', '--password=canary'] },
  '--as': { user: impersonating, flags: ['--as=system:serviceaccount:demo:ci'] },
  '--as-uid, --as-group and --as-user-extra': {
    user: impersonating,
    flags: ['--as-uid=7', '--as-group=a,b', '--as-group=c', '--as-user-extra=a=x=y', '--as-user-extra=a=z'],
  },
  '--as-group without --as': { flags: ['--as-group=a'], refused: 'require as' },
  '--request-timeout': { flags: ['--request-timeout=1m30s'] },
  '--request-timeout=0': { flags: ['--request-timeout=0'] },
  '--request-timeout, invalid': { flags: ['--request-timeout=soon'], refused: '--request-timeout' },
  'flags without an effect on the connection': {
    files: { kuberc: '' },
    flags: [
      '--cache-dir=cache',
      '--disable-compression',
      '--match-server-version=false',
      '--warnings-as-errors',
      '--kuberc=kuberc',
      '--v=0',
      '--vmodule=a=0',
    ],
  },
  'a mistyped flag': { flags: ['--tokn=canary'], refused: "unknown option '--tokn'" },
};
