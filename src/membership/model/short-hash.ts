export const hashDigits = 8;

/** FNV-1a. It detects a stale value in the spec or the status, and does not resist a user who may edit them anyway. */
export function shortHash(text: string): string {
  const bytes = new TextEncoder().encode(text);
  const hash = bytes.reduce((sum, byte) => Math.imul(sum ^ byte, 0x1000193) >>> 0, 0x811c9dc5);
  return hash.toString(16).padStart(hashDigits, '0');
}
