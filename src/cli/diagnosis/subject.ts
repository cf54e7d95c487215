import type { Step } from '../../api/advice/step.ts';
import type { RaftClusterObject } from '../../controller/cache/resource.ts';
import type { Settings } from '../../membership/model/settings.ts';
import type { Inspection } from '../inspect/inspect.ts';
import type { StoreArguments } from '../io/repeated-flags.ts';
import type { Reads } from '../kube/cached-reads.ts';
import type { Session } from '../kube/session.ts';
import type { Snapshot } from '../kube/snapshot.ts';
import type { StoredCluster } from './stored-cluster.ts';

/** What a diagnosis starts from. */
export type DiagnosisSource = QueriedStore | { readonly cluster: StoredCluster; readonly snapshot: Snapshot };

export interface QueriedStore {
  readonly inspection: Inspection;
  /** The subcommand to repeat with other credentials. Defaults to `status`. */
  readonly retry?: readonly string[];
  /** The RaftClusters of its namespace, if the command has listed them already. */
  readonly raftClusters?: readonly RaftClusterObject[];
}

/** What every check is given. */
export interface Subject {
  readonly session: Session;
  /** Sends each request once, also for several stores. */
  readonly reads: Reads;
  readonly snapshot: Snapshot;
  readonly settings: Settings;
  /** The arguments that name all its StatefulSets, with their credentials. */
  readonly given: StoreArguments;
  /** How a command names this store. */
  readonly via: Step['via'];
  /** Absent unless the plugin queried the pods itself. */
  readonly inspection?: Inspection | undefined;
  /** Absent if none manages the store, or it cannot be read. */
  readonly cluster?: StoredCluster | undefined;
}
