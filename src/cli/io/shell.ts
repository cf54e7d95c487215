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
