/** This file maps a cluster's number to its names and node addresses, for all parts of the benchmark. */

export const podsEach = 5;
export const adminPort = 8000;
/** `spec.removal.delay` in seconds: the minimum allowed. */
export const removalDelay = 10;
/** `spec.disruptionGuard.pollInterval` in seconds: the default. */
export const guardPollInterval = 10;

/** Each pod has its own address, starting at 127.16.0.0. */
const firstByte = 16;

export function nameOf(cluster: number): string {
  return `arc-${cluster}`;
}

export function namespaceOf(cluster: number): string {
  return `team-${cluster % 100}`;
}

export function keyOf(cluster: number, ordinal?: number): string {
  const name = nameOf(cluster);
  return `${namespaceOf(cluster)}/${ordinal === undefined ? name : `${name}-${ordinal}`}`;
}

export function addressOf(cluster: number, ordinal: number): string {
  const index = cluster * podsEach + ordinal;
  return `127.${firstByte + (index >> 16)}.${(index >> 8) & 255}.${index & 255}`;
}

/** The inverse of `addressOf`. */
export function nodeAt(address: string): { readonly cluster: number; readonly ordinal: number } {
  const [, a = 0, b = 0, c = 0] = address.split('.').map(Number);
  const index = ((a - firstByte) << 16) | (b << 8) | c;
  return { cluster: Math.floor(index / podsEach), ordinal: index % podsEach };
}

export function uidOf(kind: number, index: number): string {
  return `${kind}0000000-0000-4000-8000-${String(index).padStart(12, '0')}`;
}
