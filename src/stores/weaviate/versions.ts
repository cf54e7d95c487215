/**
 * By minor version, the last patch release whose source was checked and whose removal does not touch shards. 1.33.16,
 * 1.34.14, 1.35.7 and every release from 1.36.0 on reassign the removed member's shards without copying them.
 */
const lastCheckedPatch: ReadonlyMap<number, number> = new Map([
  [25, 34],
  [26, 18],
  [27, 27],
  [28, 16],
  [29, 11],
  [30, 23],
  [31, 22],
  [32, 27],
  [33, 15],
  [34, 13],
  [35, 6],
]);

/** Whether this release is known to leave shards alone when it removes a member. Pre-releases and newer patches are not. */
export function removalKeepsShards(version: string): boolean {
  const [, minor, patch] = /^1\.(\d+)\.(\d+)$/.exec(version) ?? [];
  return Number(patch) <= (lastCheckedPatch.get(Number(minor)) ?? -1);
}
