/** A member's name, usually its pod name, followed by its ID if that differs. */
export function labelOf({ id, name = id }: { readonly id: string; readonly name?: string | undefined }): string {
  return name === '' || name === id ? id : `${name} (${id})`;
}

/** `1 pod`, `3 pods`. */
export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

/** The first three names and how many more there are, which leaves room in a message for its commands. */
export function someOf(names: readonly string[]): string {
  return `${names.slice(0, 3).join(', ')}${names.length > 3 ? ` and ${names.length - 3} more` : ''}`;
}

const start = 'The token in spec.admin.tokenSecretRef cannot be renewed beyond';

/** The last sentences of the Ready message while a static token nears its maximum TTL. */
export function tokenExpiryNote(time: string): string {
  return `${start} ${time}. Replace it with a periodic token, or use spec.admin.kubernetesAuth.`;
}

/** That note, if the message has it. */
export function tokenExpiryNoteIn(message: string): string | undefined {
  const index = message.indexOf(start);
  return index === -1 ? undefined : message.slice(index);
}
