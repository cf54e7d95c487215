/** A member's name, usually its pod name, followed by its ID if that differs. */
export function labelOf({ id, name = id }: { readonly id: string; readonly name?: string | undefined }): string {
  return name === '' || name === id ? id : `${name} (${id})`;
}

/**
 * Text from elsewhere, without line breaks and without the control and format characters that can change what a terminal or a
 * browser shows. The length stays the same or shrinks, and a second call changes nothing.
 */
export function printable(text: string): string {
  return text.replaceAll(/[\p{Cc}\p{Cf}\p{Cs}]/gu, (character) => (/[\t\n\r]/.test(character) ? ' ' : '\uFFFD'));
}

/** `1 pod`, `3 pods`. */
export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

/** The first three names and how many more there are, which leaves room in a message for its commands. */
export function someOf(names: readonly string[]): string {
  return `${names.slice(0, 3).join(', ')}${names.length > 3 ? ` and ${names.length - 3} more` : ''}`;
}

const byteUnits = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

/** `18 MiB`, `1.5 GiB`. Coarse, so that a message does not change with every write. */
export function formatBytes(bytes: number, rounding: 'up' | 'down'): string {
  const power = Math.min(Math.floor(Math.log2(Math.max(bytes, 1)) / 10), byteUnits.length - 1);
  const value = bytes / 1024 ** power;
  const round = rounding === 'up' ? Math.ceil : Math.trunc;
  return `${value < 10 ? round(value * 10) / 10 : round(value)} ${byteUnits[power]}`;
}

/** A sentence that names some things. Undefined if there are none. */
export function listed(what: string, names: readonly string[]): string | undefined {
  return names.length > 0 ? `${what}: ${someOf(names)}.` : undefined;
}
