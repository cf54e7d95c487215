import { parseDuration } from '../../api/duration.ts';
import type { RaftClusterSpec } from '../../api/raftcluster.ts';
import { RecentCache } from '../../api/recent-cache.ts';
import { protectedOrdinals } from '../../api/spec.ts';
import { guardPollInterval } from '../../api/spec-guards.ts';
import { stores } from '../../api/stores.ts';
import type { Store } from '../../api/stores.ts';

/** The spec as decisions use it, with defaults resolved and durations in milliseconds. */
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
  /** Whether a member with a desired pod is removed once its disk is verified as lost. */
  readonly removesLostDisks: boolean;
  readonly minVoters: number;
  /** From `spec.replicas`. Undefined if the operator does not scale. */
  readonly size: DesiredSize | undefined;
  /** Whether the spec enforces the scale-down guard. */
  readonly isGuarded: boolean;
  /** Whether the scale-down guard enforces or warns. */
  readonly checksScaleDowns: boolean;
  /** Undefined unless `spec.disruptionGuard.evictions` is true. */
  readonly disruptionGuard: GuardSettings | undefined;
  /** Undefined unless `volumes` or `pods` is true. */
  readonly deletionGuard: RaftClusterSpec['deletionGuard'];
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
  /** The template for a pod's member ID. */
  readonly template: string;
  readonly protectedOrdinals: ReadonlySet<number>;
}

/** The desired replicas of one StatefulSet of the spec. */
export interface DesiredSize {
  readonly set: string;
  readonly replicas: number;
  /** Whether a pod stays out of the store after its member was removed. Undefined if the spec does not say. */
  readonly removedMembersStayOut?: boolean | undefined;
  /** The operator adds the member of each new pod to the store. */
  readonly addsMembers?: boolean | undefined;
}

/** Returns the same object for the same spec, so that results derived from it can be cached. */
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
    checksScaleDowns: spec.scaleDownGuard !== 'Off',
    disruptionGuard: spec.disruptionGuard?.evictions === true ? spec.disruptionGuard : undefined,
    deletionGuard: spec.deletionGuard?.volumes || spec.deletionGuard?.pods ? spec.deletionGuard : undefined,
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
 * The longest time until rejected credentials are read and tried again, in milliseconds. It is half a poll interval,
 * capped so that a user who has just corrected a Secret does not wait long.
 */
export function longestLockout({ pollInterval }: Pick<Settings, 'pollInterval'>): number {
  return Math.min(pollInterval / 2, 10_000);
}

/** The longest backoff between two Kubernetes logins, in milliseconds. */
export const longestLoginPause = 60_000;
