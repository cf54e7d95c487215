import { stringify } from 'yaml';

import { certificates } from './servers.ts';

/** One way to configure a connection. In every text, `{main}` and the like stand for ports, and `{home}` for `$HOME`. */
export interface Form {
  /** Merged into the entries of the current context in `~/.kube/config`. */
  readonly cluster?: object;
  readonly user?: object;
  readonly context?: object;
  /** Merged into that file. */
  readonly config?: object;
  /** Saves that file in another way. */
  readonly save?: (text: string) => string | Buffer;
  /** By path in `$HOME`, which is also the working directory. */
  readonly files?: Readonly<Record<string, string>>;
  readonly env?: Readonly<Record<string, string>>;
  readonly flags?: readonly string[];
  /** Runs on a terminal, with this input. */
  readonly typed?: string;
  /** kubectl refuses this form. Our error must contain this text. */
  readonly refused?: string;
  /** kubectl's WebSocket fails or lacks part of this form, so our tunnel is compared with its other requests. */
  readonly tunnelLikeRequests?: true;
  /** The form depends on the environment or working directory of the process. */
  readonly needsOwnProcess?: true;
}

export type Forms = Readonly<Record<string, Form>>;

export const base64 = (text: string): string => Buffer.from(text).toString('base64');
export const serverAt = (name: string): string => `https://127.0.0.1:{${name}}`;
export const trusted = { 'certificate-authority-data': base64(certificates.root.cert) };
export const noCa = { 'certificate-authority-data': undefined };

/** The current context is `main`. The context `other` differs in server, user and namespace. */
export function kubeconfigOf({ cluster, user = { token: 'canary-main' }, context, config }: Form): string {
  const content = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [
      { name: 'main', cluster: { server: serverAt('main'), ...trusted, ...cluster } },
      { name: 'other', cluster: { server: serverAt('other'), ...trusted } },
    ],
    users: [
      { name: 'main', user },
      { name: 'other', user: { token: 'canary-other' } },
    ],
    contexts: [
      { name: 'main', context: { cluster: 'main', user: 'main', ...context } },
      { name: 'other', context: { cluster: 'other', user: 'other', namespace: 'other' } },
    ],
    'current-context': 'main',
    ...config,
  };
  return stringify(content, { lineWidth: 0 });
}

const status = (fields: string): string =>
  `printf '{"kind":"ExecCredential","apiVersion":"%s","status":{%s}}' "$version" ${fields}`;
const script = (...lines: readonly string[]): string =>
  ['#!/bin/sh', `version=$(echo "$KUBERNETES_EXEC_INFO" | grep -o 'client[^"]*/v1[^"]*')`, ...lines, ''].join('\n');
const pair = { clientCertificateData: certificates.bob.cert, clientKeyData: certificates.bob.key };

/** Every form has these files. `bin` is on the PATH. */
export const commonFiles: Readonly<Record<string, string>> = {
  '.kube/ca.crt': certificates.root.cert,
  '.kube/alice.crt': certificates.alice.cert,
  '.kube/alice.key': certificates.alice.key,
  '.kube/token': 'canary-file\n',
  // Its token holds everything that it was given.
  'bin/login': script(
    `token=$(printf '%s|' "$KUBERNETES_EXEC_INFO" "$@" "$EXTRA" "$HOME" | tr -d '\\n' | base64 -w0)`,
    status(String.raw`"\"token\":\"canary-$token\"$MORE"`),
  ),
  'bin/login-with-certificate': script(status(`'${JSON.stringify(pair).slice(1, -1)}'`)),
  'bin/login-with-prompt': script(
    'printf "Code: " >&2; read -r code',
    `echo "$KUBERNETES_EXEC_INFO" | grep -q '"interactive":true' || exit 1`,
    status(String.raw`"\"token\":\"canary-$code\""`),
  ),
};
