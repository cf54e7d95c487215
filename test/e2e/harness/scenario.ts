import type { EtcdVersion } from '../../testbed/build/etcd.ts';
import type { PlayedStoreName } from '../../testbed/played-cluster.ts';
import type { Scene } from './scene.ts';

/** One story, told to a bed. */
export interface Scenario {
  readonly title: string;
  readonly play: (scene: Scene) => Promise<void>;
  /** Of the store; default A. */
  readonly generation?: Generation;
  /** The store is etcd in this version; default: it is Arc. */
  readonly etcd?: EtcdVersion;
  /** The store is this one, which the test node plays. */
  readonly played?: PlayedStoreName;
  /** The store is a real Weaviate. */
  readonly isWeaviate?: boolean;
  /** The store is a real Vault. */
  readonly isVault?: boolean;
  /** What people see of it is in the golden file of another one. */
  readonly isSeenElsewhere?: boolean;
  /** It does something to the whole bed: it plays when all others are over. */
  readonly isAlone?: boolean;
}

/** A: everybody votes. B: only writers do; a store that is `healthy` has two readers beside them. */
export type Generation = 'A' | 'B';

export function scenario(title: string, play: (scene: Scene) => Promise<void>): Scenario {
  return { title, play };
}
