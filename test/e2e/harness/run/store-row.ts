import type { StoreType } from '../../../../src/api/stores.ts';
import type * as catalog from '../../scenarios/catalog.ts';
import type { MemberNames } from '../stores/member-names.ts';
import type { Generation } from '../scenario.ts';
import type { Scene } from '../scene.ts';
import type { Store, StoreOptions } from '../stores/store.ts';

/** A row of the table in `test/e2e/stores.ts`. */
export interface StoreRow<Type extends StoreType = StoreType> {
  readonly type: Type;
  /** What every RaftCluster of this store has in `spec.admin`. */
  readonly admin?: Readonly<Record<string, unknown>>;
  /** Constructs the class that deploys and queries one StatefulSet of this store. */
  readonly create: (context: StoreContext, options: StoreOptions) => Store;
  /** An emulated store runs on `arcd`. */
  readonly server: 'emulated' | RealServer;
  /** The versions of a real server. The variable that is named after the store selects one, as in `ETCD=3.5`. */
  readonly versions: readonly string[];
  /** A real server without one runs only when a version is selected. */
  readonly defaultVersion?: string;
  /** Every poll of the operator requests one of these, as the request log records them. */
  readonly pollPaths: readonly string[];
  readonly capabilities: Capabilities;
  readonly scenarios: ScenarioSets;
  /** Further scenarios, which only the default version runs. */
  readonly defaultVersionScenarios?: ScenarioSets;
  /** Versions that support fewer actions, and the scenarios that they run instead. */
  readonly older?: { readonly versions: readonly string[]; readonly scenarios: ScenarioSets };
}

export interface StoreContext {
  readonly scene: Scene;
  readonly names: MemberNames;
  readonly generation: Generation;
  /** Undefined for an emulated store. */
  readonly version: string | undefined;
}

export interface RealServer {
  /** The image in the store's manifests, which the test bed maps to the executable. */
  readonly image: (version: string) => string;
  /** Builds or downloads the server into the cache, and returns its path. */
  readonly executable: (version: string, log: (line: string) => void) => Promise<string>;
  /** The version to which scenarios upgrade. Its image is that of `image`, with the version as its tag. */
  readonly upgrade?: string;
  /** The variable that names the user's own executable. Its version is then `binary`. */
  readonly binaryVariable?: string;
}

/** What scenarios branch on. These are expectations, so they are not derived from the capabilities in `src`. */
export interface Capabilities {
  /** A removed member joins again on its old data. */
  readonly rejoins?: true;
  /** A planned scale-down removes the member before its pod stops. */
  readonly removesLiveMembers?: true;
  /** A node can be cut off from its peers while its admin API responds. */
  readonly canBePartitioned?: true;
  /** How long the store keeps reporting a stopped member as healthy. Default: 0. */
  readonly failureDetectionMs?: number;
}

export type ScenarioName = keyof typeof catalog;

/** Inner lists only group related scenarios. */
type ScenarioList = readonly (ScenarioName | readonly ScenarioName[])[];

export interface ScenarioSets {
  /** In every run that includes the store. */
  readonly basic?: ScenarioList;
  /** Added by `make e2e STORE=…`. */
  readonly full?: ScenarioList;
}
