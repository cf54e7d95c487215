import { parseDuration } from '../../api/duration.ts';
import type { RaftClusterSpec } from '../../api/raftcluster.ts';
import { RecentCache } from '../../api/recent-cache.ts';
import { protectedOrdinals } from '../../api/spec.ts';
import { guardPollInterval } from '../../api/spec-guards.ts';
import { stores } from '../../api/stores.ts';
import type { Store } from '../../api/stores.ts';

/** The spec as the rule uses it: durations in milliseconds, defaults resolved. */
export interface Settings {
  readonly store: Store;
  readonly namespace: string;
  /** In the order of the spec. */
  readonly statefulSets: readonly MemberSet[];
  readonly decommission: readonly string[];
  /** Departure IDs whose data loss a user accepted. */
  readonly acceptDataLoss: readonly string[];
  readonly suspend: boolean;
  readonly automatic: boolean;
  readonly delay: number;
  /** Whether a member goes whose pod is wanted, once its disk is proven to be lost. */
  readonly removesLostDisks: boolean;
  readonly minVoters: number;
  /** The size that one of them is to have; undefined: sizes are left to others. */
  readonly size: DesiredSize | undefined;
  /** Whether a scale-down that could cost the quorum is refused, as far as the spec tells. */
  readonly isGuarded: boolean;
  /** Undefined unless `spec.disruptionGuard.evictions` is true. */
  readonly disruptionGuard: GuardSettings | undefined;
  readonly maxPerHour: number;
  readonly removeTimeout: number;
  readonly pollInterval: number;
  readonly adminPort: number;
  /** Whether the store's token comes from a Kubernetes login, not from a Secret. */
  readonly logsIn: boolean;
}

export interface GuardSettings {
  readonly rollouts: boolean;
  readonly spareVoters: number;
}

/** One StatefulSet whose pods are members. */
export interface MemberSet {
  readonly set: string;
  /** How a pod's member id is formed. */
  readonly template: string;
  readonly protectedOrdinals: ReadonlySet<number>;
}

/** How many pods a StatefulSet of the spec is to have. */
export interface DesiredSize {
  readonly set: string;
  readonly replicas: number;
  /** Whether a pod whose member was removed stays out of the store; undefined: nobody has said. */
  readonly removedMembersStayOut?: boolean | undefined;
  /** The operator gives each new pod its place in the store. */
  readonly addsMembers?: boolean | undefined;
}

/** Of one spec the same settings each time, so that what is worked out with them can be kept. */
const known = new RecentCache<RaftClusterSpec, Settings>(500);

export function settingsOf(namespace: string, spec: RaftClusterSpec): Settings {
  const settings = known.get(spec, () => readSpec(namespace, spec));
  return settings.namespace === namespace ? settings : readSpec(namespace, spec);
}

function readSpec(namespace: string, spec: RaftClusterSpec): Settings {
  return {
    store: stores[spec.store.type],
    namespace,
    statefulSets: spec.members.map((member, index) => ({
      set: member.statefulSet,
      template: member.memberId,
      protectedOrdinals: new Set(protectedOrdinals(spec, index)),
    })),
    decommission: spec.decommission,
    acceptDataLoss: spec.removal.acceptDataLoss?.map((entry) => entry.trim()) ?? [],
    suspend: spec.suspend,
    automatic: spec.removal.mode === 'Automatic',
    delay: parseDuration(spec.removal.delay),
    removesLostDisks: spec.removal.lostDisks === 'Remove',
    minVoters: spec.removal.minVoters,
    size: sizeIn(spec),
    isGuarded: spec.scaleDownGuard === 'Enforce',
    disruptionGuard: spec.disruptionGuard?.evictions === true ? spec.disruptionGuard : undefined,
    maxPerHour: spec.removal.maxPerHour,
    removeTimeout: parseDuration(spec.admin.removeTimeout),
    pollInterval: pollIntervalOf(spec),
    adminPort: spec.admin.port ?? stores[spec.store.type].port,
    logsIn: spec.admin.kubernetesAuth !== undefined,
  };
}

/** The disruption guard counts a hung voter until the next poll, so it shortens the interval. Milliseconds. */
export function pollIntervalOf({ admin, disruptionGuard: guard }: RaftClusterSpec): number {
  const guarded = guard?.evictions === true ? parseDuration(guard.pollInterval ?? guardPollInterval) : Infinity;
  return Math.min(parseDuration(admin.pollInterval), guarded);
}

function sizeIn({ replicas, scaling, members: [only] }: RaftClusterSpec): DesiredSize | undefined {
  const set = scaling?.statefulSet ?? only?.statefulSet;
  if (replicas === undefined || set === undefined) return undefined;
  return { set, replicas, removedMembersStayOut: scaling?.removedMembersStayOut, addsMembers: scaling?.addMembers };
}

/**
 * How long it takes at most, in milliseconds, until credentials that were of no use are read again and tried: half a poll, and
 * no longer than a person waits who has just corrected a Secret.
 */
export function longestLockout({ pollInterval }: Pick<Settings, 'pollInterval'>): number {
  return Math.min(pollInterval / 2, 10_000);
}

/** The longest backoff between two Kubernetes logins, in milliseconds. */
export const longestLoginPause = 60_000;
