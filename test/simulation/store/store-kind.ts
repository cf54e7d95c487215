import type { Network } from '../engine/network.ts';
import type { Seeded } from '../engine/seeded.ts';
import type { ClusterHooks, StoreCluster, StoreSettings } from './store-cluster.ts';

/** What a world needs to know to set up one store: the seam between `world/` and the folder of a store. */
export interface StoreKind<Settings extends StoreSettings = StoreSettings> {
  readonly create: (ground: Ground, settings: Partial<Settings> & ClusterHooks) => StoreCluster;
  /** What people write into the Secret `admin`, and of it into `spec.admin`. */
  readonly secret: Readonly<Record<string, string>>;
  /** Further Secrets that `admin` names. */
  readonly otherSecrets?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  readonly admin: (secret: string) => object;
}

/** What a store stands on. */
export interface Ground {
  readonly network: Network;
  readonly random: Seeded;
  /** The StatefulSets that it begins with, the first of which founds it. */
  readonly sets: readonly FoundedSet[];
}

export interface FoundedSet {
  readonly name: string;
  readonly replicas: number;
  readonly start?: number;
  /** Writers by default. What a reader is, is the store's affair: with some it has no vote. */
  readonly role?: 'writer' | 'reader';
}

export function podsOf({ name, replicas, start = 0 }: FoundedSet): readonly string[] {
  return Array.from({ length: replicas }, (_, index) => `${name}-${start + index}`);
}
