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
  'insecureSkipTlsVerify',
  'certificateAuthority',
  'proxyUrl',
  'clientCertificate',
  'clientKey',
  'as',
  'asUid',
  'asGroup',
  'asUserExtra',
];

/** The flags with which a printed kubectl command reaches the same cluster as this run. */
export function clusterFlags(given: Readonly<Record<string, unknown>>): readonly string[] {
  return repeatable.flatMap((name) =>
    valuesOf(given[name]).flatMap((value) => shellFlags({ [name]: withoutPassword(value) })),
  );
}

/** One value for each time that the flag was given. */
function valuesOf(parsed: unknown): readonly string[] {
  if (typeof parsed === 'string' || typeof parsed === 'boolean') return [String(parsed)];
  if (Array.isArray(parsed)) return parsed.flatMap(valuesOf);
  return Object.entries(parsed ?? {}).flatMap(([key, values]) => valuesOf(values).map((value) => `${key}=${value}`));
}

function withoutPassword(text: string): string {
  return text.replace(/^(\w+:\/\/)[^/]*@/, '$1');
}
