import { sha256 } from '../../ports/digest.ts';

export const peerIdPattern = /^[0-9A-Za-z]{8}$/;

const digits = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

/** The Raft ID that NATS derives from a server's name. */
export function peerIdOf(serverName: string): string {
  const bytes = Buffer.from(sha256(serverName), 'base64').subarray(0, 8);
  return Array.from(bytes, (byte) => digits.charAt(byte % digits.length)).join('');
}

/** How far from a known ordinal a dead peer's is searched for. */
const ordinalRange = 64;

/**
 * Finds the names of `ids` by hashing the `known` names with other ordinals. NATS keeps names only in memory, so a
 * restarted server knows dead peers by ID alone.
 */
export function recoverNames(ids: readonly string[], known: readonly string[]): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  if (ids.length === 0) return found;
  for (const name of new Set(known.flatMap(withOtherOrdinals))) {
    const id = peerIdOf(name);
    if (ids.includes(id)) found.set(id, name);
    if (found.size === ids.length) break;
  }
  return found;
}

function withOtherOrdinals(name: string): readonly string[] {
  const [, before, ordinal, after] = /^(.*-)(\d{1,9})(\D.*|)$/.exec(name) ?? [];
  if (ordinal === undefined) return [];
  const first = Math.max(Number(ordinal) - ordinalRange, 0);
  return Array.from({ length: 2 * ordinalRange + 1 }, (_, step) => `${before}${first + step}${after}`);
}
