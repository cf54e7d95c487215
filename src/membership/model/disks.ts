import type { RaftClusterStatus } from '../../api/raftcluster.ts';

/** The evidence for `spec.removal.lostDisks`. */
export interface DiskFacts {
  /** By pod name. A missing entry means unknown. */
  readonly pods: ReadonlyMap<string, PodDisk | UnknownDisk>;
  /** UIDs of volumes that are verified as deleted: their name returns 404, or belongs to a volume on other storage. */
  readonly gone: ReadonlySet<string>;
}

/** The PersistentVolumes of a pod, which outlive it. */
export interface PodDisk {
  readonly podUid: string;
  readonly volumes: readonly Volume[];
  /**
   * Why they may hold data, for messages. Undefined if they were provisioned empty for this pod, and no member can have
   * run on them unobserved for long.
   */
  readonly doubt?: string | undefined;
}

export interface UnknownDisk {
  /** Why the disk is unknown, for messages. */
  readonly unknown: string;
  /** It stays unknown until a user changes something, such as the operator's permissions. */
  readonly isLasting?: boolean;
}

export type Volume = RememberedDisk['volumes'][number];

/** The volumes on which a member was last seen live. */
export type RememberedDisk = NonNullable<RaftClusterStatus['disks']>[number];
