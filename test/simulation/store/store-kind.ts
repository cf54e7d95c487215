import type { Network } from '../engine/network.ts';
import type { Seeded } from '../engine/seeded.ts';
import type { ClusterHooks, StoreCluster, StoreSettings } from './store-cluster.ts';

/** The interface through which `world/` sets up a store. */
export interface StoreKind<Settings extends StoreSettings = StoreSettings> {
  readonly create: (ground: Ground, settings: Partial<Settings> & ClusterHooks) => StoreCluster;
  /** The contents of the admin Secret. `admin` returns the `spec.admin` that refers to it. */
  readonly secret: Readonly<Record<string, string>>;
  /** Further Secrets that `admin` names. */
  readonly otherSecrets?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  readonly admin: (secret: string) => object;
}

/** The environment in which a store is created. */
export interface Ground {
  readonly network: Network;
  readonly random: Seeded;
  /** The initial StatefulSets. The first one bootstraps the cluster. */
  readonly sets: readonly FoundedSet[];
}

export interface FoundedSet {
  readonly name: string;
  readonly replicas: number;
  readonly start?: number;
  /** Default: writer. The store defines what a reader is. In some it is a non-voter. Arc's compactor never joins. */
  readonly role?: 'writer' | 'reader' | 'compactor';
}

export function podsOf({ name, replicas, start = 0 }: FoundedSet): readonly string[] {
  return Array.from({ length: replicas }, (_, index) => `${name}-${start + index}`);
}
