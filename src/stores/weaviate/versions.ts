import type { RemovalEffect } from '../../membership/model/evidence.ts';

interface MinorVersion {
  /** The newest patch release whose source was checked. */
  readonly checkedTo: number;
  /** The first patch release whose removal reassigns the member's shards without copying them. */
  readonly reassignsFrom?: number;
}

/** By minor version of Weaviate 1. Raft came with 1.25. */
const releases: ReadonlyMap<number, MinorVersion> = new Map([
  [25, { checkedTo: 34 }],
  [26, { checkedTo: 18 }],
  [27, { checkedTo: 27 }],
  [28, { checkedTo: 16 }],
  [29, { checkedTo: 11 }],
  [30, { checkedTo: 23 }],
  [31, { checkedTo: 22 }],
  [32, { checkedTo: 27 }],
  [33, { checkedTo: 18, reassignsFrom: 16 }],
  [34, { checkedTo: 20, reassignsFrom: 14 }],
  [35, { checkedTo: 23, reassignsFrom: 7 }],
  [36, { checkedTo: 23, reassignsFrom: 0 }],
  [37, { checkedTo: 14, reassignsFrom: 0 }],
  [38, { checkedTo: 11, reassignsFrom: 0 }],
  [39, { checkedTo: 0, reassignsFrom: 0 }],
]);

/**
 * What a removal does to the member's shards in this release. A later patch may have gained the reassignment, as
 * 1.33.16 did. Pre-releases and newer minor versions are unknown.
 */
export function removalEffect(version: string): RemovalEffect {
  const [, minor, patch] = /^1\.(\d+)\.(\d+)$/.exec(version) ?? [];
  const release = releases.get(Number(minor));
  if (!release) return 'unknown';
  if (Number(patch) > release.checkedTo) return 'mayDestroy';
  return Number(patch) >= (release.reassignsFrom ?? Infinity) ? 'destroys' : 'keeps';
}
