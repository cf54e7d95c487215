/** One word of a POSIX shell command. */
export function shellWord(text: string): string {
  return /^[-\w=:/.,@+]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

/** Flags as words of a shell command: `{ serverName: 'a' }` becomes `--server-name=a`. Undefined values are left out. */
export function shellFlags(flags: Readonly<Record<string, string | number | undefined>>): readonly string[] {
  return Object.entries(flags).flatMap(([name, value]) =>
    value === undefined ? [] : shellWord(`--${name.replaceAll(/[A-Z]/g, '-$&').toLowerCase()}=${value}`),
  );
}

/** The connection flags that select the cluster and the user. `--token` and `--password` are never printed. */
const repeatable = [
  'kubeconfig',
  'context',
  'cluster',
  'user',
  'server',
  'tlsServerName',
  'certificateAuthority',
  'clientCertificate',
  'clientKey',
  'as',
  'asUid',
  'asGroup',
];

/** The flags with which a printed kubectl command reaches the same cluster as this run. */
export function clusterFlags(given: Readonly<Record<string, unknown>>): readonly string[] {
  return repeatable.flatMap((name) =>
    [given[name]]
      .flat()
      .flatMap((value) => (typeof value === 'string' ? shellFlags({ [name]: withoutPassword(value) }) : [])),
  );
}

function withoutPassword(text: string): string {
  return text.replace(/^(https?:\/\/)[^/]*@/i, '$1');
}
