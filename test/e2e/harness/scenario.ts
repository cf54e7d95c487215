import type { StoreName } from '../stores.ts';
import type { Scene } from './scene.ts';

/** One story, told to a bed. */
export interface Scenario {
  readonly title: string;
  readonly play: (scene: Scene) => Promise<void>;
  /** Of the store; default A. */
  readonly generation?: Generation;
  /** Default: Arc. */
  readonly store?: StoreName;
  /** Of a real server. Default: the version that the run selects. A store's row lists it only for this version. */
  readonly version?: string;
  /** It builds the released operator from the git history, which a shallow clone lacks. */
  readonly needsReleasedCommit?: boolean;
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
