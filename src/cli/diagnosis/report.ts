import type { Finding } from '../../api/advice/finding.ts';
import type { Message } from '../../api/advice/message.ts';
import type { Condition, ConditionType } from '../../api/conditions.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { StoreType } from '../../api/stores.ts';
import type { CommandOutcome } from '../io/outcome.ts';
import type { DomainReport } from './failure-domains.ts';
import type { ReportFinding } from './findings.ts';
import type { MemberReport, OtherPod } from './members.ts';
import type { Operation } from './operation.ts';
import type { Room } from './room.ts';

/** What the plugin knows about a store. Only `diagnoseStore` makes one, and `dataOf` makes its JSON. */
export interface Report extends DraftReport {
  readonly verdict: CommandOutcome;
  readonly summary: string;
}

/** A report before its verdict, as one check passes it to the next. A count that is not known is absent. */
export interface DraftReport extends Counts {
  readonly namespace: string;
  readonly name: string;
  readonly store: StoreType;
  readonly statefulSets: readonly string[];
  /** What the verdict and the summary follow from. */
  readonly headlines: readonly Headline[];
  readonly members: readonly MemberReport[];
  /** The desired pods that run no known member. Absent if there are none, or the store is healthy. */
  readonly otherPods?: readonly OtherPod[];
  /** Ranked. `allFindings` adds those that follow from the other fields. */
  readonly findings: readonly ReportFinding[];
  /** Why the status of the RaftCluster is out of date. */
  readonly staleness?: Finding;
  /** Only for a store that is configured without Raft. Nothing can be wrong with its members, so its verdict is healthy. */
  readonly usesRaft?: false;
  /** Why the operator removes no member of this version or configuration. */
  readonly unsupported?: string;
  /** The most urgent server, CA and client certificate. Absent if none is known. */
  readonly certificates?: NonNullable<RaftClusterStatus['certificates']>;
  /** Absent if no RaftCluster was found. */
  readonly operation?: Operation;
  readonly deletionGuard?: DeletionGuard;
  readonly removals?: NonNullable<RaftClusterStatus['removals']>;
  readonly preview?: Preview;
}

export interface DeletionGuard {
  /** `unverified`: the user may not read all that it depends on. `inactive`: it is enabled, but `check` fails it. */
  readonly state: 'off' | 'active' | 'unverified' | 'inactive';
  /** What it protects, or why it does not and the remedy. */
  readonly message?: Message;
}

export interface Preview {
  readonly statefulSet: string;
  readonly replicas: number;
  readonly minSafeReplicas?: number;
  /** Present if data sets `minSafeReplicas`. */
  readonly minSafeCause?: string;
  /** Every stream with a replica on a pod that would stop. Absent if the store has no streams, or they are unknown. */
  readonly streamsAtRisk?: readonly string[];
  /** Whether those streams fit on the other members. Absent if nothing would move. */
  readonly room?: Room;
  readonly verdict: CommandOutcome;
  readonly summary: string;
  readonly notes: readonly Message[];
}

/** One sentence of the summary. */
export interface Headline {
  /** Healthy for one that only adds to the others, such as the fault tolerance. */
  readonly verdict: CommandOutcome;
  /** Absent if another headline implies it. */
  readonly text?: string;
}

export function isHealthy({ headlines }: Pick<DraftReport, 'headlines'>): boolean {
  return headlines.every(({ verdict }) => verdict === 'healthy');
}

export interface Counts extends DomainReport {
  readonly voters?: number;
  readonly liveVoters?: number;
  readonly deadVoters?: number;
  readonly quorum?: number;
  /** Unknown members count as not live, so with any of them this is a lower bound. */
  readonly faultTolerance?: number;
}

export function conditionOf({ conditions = [] }: RaftClusterStatus, type: ConditionType): Condition | undefined {
  return conditions.find((condition) => condition.type === type);
}
