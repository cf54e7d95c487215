import { isDeepStrictEqual } from 'node:util';

import { describeCertificate } from '../../api/advice/certificates.ts';
import { dueCertificates } from '../../api/certificates.ts';
import type { CertificateStatus } from '../../api/certificates.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { StoredReason } from '../../api/status-values.ts';
import { counted, labelOf } from '../../api/text.ts';
import type { EventNote } from '../../kube/event-object.ts';
import { matchesEntry } from '../../membership/model/identity.ts';
import type { Named } from '../../membership/model/identity.ts';
import { startingReason } from '../../membership/views/cold-start.ts';
import { guardFailed, rolloutsHandedOver } from './guard-events.ts';

/** An event without the reference to its RaftCluster. */
interface StatusEvent extends Omit<EventNote, 'regarding'> {
  readonly reason: StoredReason;
  /** Log fields that identify the member or removal. */
  readonly about?: object;
}

/** The `action` of every event about a removal. */
export const removalAction = 'RemoveVoter';

type Finished = NonNullable<RaftClusterStatus['removals']>[number];

/** The events for a status transition: one per change, and none if nothing changed. */
export function statusEventsBetween(before: RaftClusterStatus, after: RaftClusterStatus): readonly StatusEvent[] {
  const all = [
    ...removalsEnded(before, after),
    ...dataExpiring(before, after),
    ...removalBegun(before, after),
    ...verdictsChanged(before, after),
    ...entriesWithoutMember(before, after),
    ...conditionsChanged(before, after),
    ...marginChanged(before, after),
    ...guardFailed(before, after),
    ...rolloutsHandedOver(before, after),
    ...toleranceLost(before, after),
    ...tokenExpiring(before, after),
    ...certificatesDue(before, after),
    ...scalingEventsBetween(before, after),
  ];
  // Two conditions may change for the same reason.
  return [...new Map(all.map((event) => [`${event.reason} ${event.note}`, event])).values()];
}

/** The removals whose result is new in `after`, including corrected results. */
export function removalsFinishedBetween(before: RaftClusterStatus, after: RaftClusterStatus): readonly Finished[] {
  const keyOf = ({ member, startedAt, result }: Finished): string => `${member} ${startedAt} ${result}`;
  const known = new Set(before.removals?.map(keyOf));
  return (after.removals ?? []).filter((removal) => !known.has(keyOf(removal)));
}

function removalsEnded(before: RaftClusterStatus, after: RaftClusterStatus): readonly StatusEvent[] {
  return removalsFinishedBetween(before, after).map((about) => {
    const { result, evidence, answer: response } = about;
    const member = labelOf(nameIn(before, about));
    const action = removalAction;
    if (result === 'Removed')
      return { type: 'Normal', reason: result, action, note: `${member} was removed: ${evidence}.`, about };
    const note = `${member} was not removed: ${evidence}. Response from the store: ${response}.`;
    return { type: 'Warning', reason: result, action, note, about };
  });
}

function dataExpiring(before: RaftClusterStatus, after: RaftClusterStatus): readonly StatusEvent[] {
  return removalsFinishedBetween(before, after).flatMap((removal): StatusEvent[] => {
    const { member, dataExpiresAt } = removal;
    if (dataExpiresAt === undefined) return [];
    const note =
      `If ${labelOf(nameIn(before, removal))} stopped with unpublished files, the store may delete them from ` +
      `${dataExpiresAt}. To keep them, scale back up with its PVC now and let it publish them.`;
    return [{ type: 'Warning', reason: 'DataMayExpire', action: removalAction, note, about: { member } }];
  });
}

/** Names a removal's member. Its row is gone after verification, so the entry names the pod if the ID does not. */
function nameIn({ members = [] }: RaftClusterStatus, { member: id, pod = id }: Finished): Named {
  return { id, name: members.find((member) => member.id === id)?.name ?? pod };
}

/** Labels a member with its name in the status. */
function memberLabel(id: string, { members = [] }: RaftClusterStatus): string {
  return labelOf(members.find((member) => member.id === id) ?? { id });
}

function removalBegun({ removal: before }: RaftClusterStatus, status: RaftClusterStatus): readonly StatusEvent[] {
  const { removal: after } = status;
  if (!after || (before?.member === after.member && before.startedAt === after.startedAt)) return [];
  const why = after.planned ? ' before its pod is deleted' : after.lostDisk ? ' because its volume is lost' : '';
  const what = after.phase === 'Removing' ? 'Removing member' : 'Cleaning up leftover records of';
  return [
    {
      type: 'Normal',
      reason: after.phase === 'Removing' ? 'RemovingVoter' : 'CleaningUp',
      action: removalAction,
      note: `${what} ${memberLabel(after.member, status)}${why} (attempt ${after.attempts}).`,
      about: { member: after.member, startedAt: after.startedAt },
    },
  ];
}

/** Reasons that produce a warning even if the verdict is not Blocked. */
const warningReasons: ReadonlySet<StoredReason> = new Set(['RemovalUnconfirmed', 'BudgetSpent', 'MayHaveLostDisk']);

/** Reports a member whose removal delay or evacuation begins, or whose removal is held up for a reason that needs attention. */
function verdictsChanged(before: RaftClusterStatus, after: RaftClusterStatus): readonly StatusEvent[] {
  const known = new Map(before.members?.map(({ id, reason }) => [id, reason]));
  return (after.members ?? [])
    .filter(({ id, reason }) => known.get(id) !== reason)
    .flatMap(({ id, reason, verdict, message }): StatusEvent[] => {
      const note = `${memberLabel(id, after)}: ${message}`;
      if (reason === 'Settling' || reason === 'ObserveOnly' || (reason === 'DataAtRisk' && verdict === 'Waiting'))
        return [
          {
            type: 'Normal',
            reason,
            action: 'Observe',
            note,
            about: { member: id },
          },
        ];
      const clusterWide = (after.conditions ?? []).some(
        (condition) => condition.type === 'QuorumHealthy' && condition.reason === reason,
      );
      const warns = (verdict === 'Blocked' || warningReasons.has(reason)) && !clusterWide;
      return warns
        ? [
            {
              type: 'Warning',
              reason,
              action: 'Observe',
              note,
              about: { member: id },
            },
          ]
        : [];
    });
}

/** Reports an entry of `spec.decommission` that is not a member, unless the operator removed that member. */
function entriesWithoutMember(before: RaftClusterStatus, after: RaftClusterStatus): readonly StatusEvent[] {
  const removed = (after.removals ?? []).map((removal) => nameIn(before, removal));
  return (after.decommissioned ?? [])
    .filter(
      (entry) => !before.decommissioned?.includes(entry) && !removed.some((member) => matchesEntry(entry, member)),
    )
    .map((id) => ({
      type: 'Normal',
      reason: 'Absent',
      action: 'Observe',
      note: `${id} is listed in spec.decommission but is not a member.`,
      about: { member: id },
    }));
}

/** The conditions whose transitions produce events. The others would only repeat them. */
const eventConditions: ReadonlySet<string> = new Set(['QuorumHealthy', 'Stalled', 'Suspended']);

function conditionsChanged(before: RaftClusterStatus, after: RaftClusterStatus): readonly StatusEvent[] {
  const known = new Map(before.conditions?.map((condition) => [condition.type, condition]));
  return (after.conditions ?? [])
    .filter(({ type }) => eventConditions.has(type))
    .filter(({ type, status, reason }) => known.get(type)?.status !== status || known.get(type)?.reason !== reason)
    .map(({ type, status, reason, message }) => {
      const bad = (type === 'QuorumHealthy' && status !== 'True' && reason !== startingReason) || type === 'Stalled';
      return { type: bad ? 'Warning' : 'Normal', reason, action: 'Observe', note: message };
    });
}

/**
 * Reports when a desired voter that is not live leaves a bare quorum, and when the cluster is healthy again. Every restart
 * of a pod does that, so `LastingRisk` decides on the warning.
 */
function marginChanged(before: RaftClusterStatus, after: RaftClusterStatus): readonly StatusEvent[] {
  const [was, is] = [before, after].map(({ conditions }) => conditions?.find(({ type }) => type === 'Ready'));
  if (!is || is.reason === was?.reason) return [];
  const action = 'Observe';
  const isOver = ['VoterNotLive', 'RolloutWaiting', 'ScalingUp'].includes(was?.reason ?? '') && is.reason === 'Healthy';
  return isOver || is.reason === 'VoterNotLive'
    ? [{ type: 'Normal', reason: is.reason, action, note: is.message }]
    : [];
}

function tokenExpiring(before: RaftClusterStatus, after: RaftClusterStatus): readonly StatusEvent[] {
  const [was, is] = [before, after].map(({ findings }) => findings?.find(({ cause }) => cause === 'TokenExpiring'));
  if (!is || isDeepStrictEqual(is, was)) return [];
  const note = [...is.state.map(({ text }) => text), ...(is.steps ?? []).map(({ lead }) => `${lead}.`)].join('');
  return [{ type: 'Warning', reason: 'TokenExpiring', action: 'Observe', note }];
}

/** Reports a certificate once when it is expiring, and once when it has expired, whichever pod serves it. */
function certificatesDue(before: RaftClusterStatus, after: RaftClusterStatus): readonly StatusEvent[] {
  const keyOf = ({ role, notAfter, state }: CertificateStatus): string => `${role} ${notAfter} ${state}`;
  const known = new Set(before.certificates?.map(keyOf));
  return dueCertificates(after.certificates)
    .filter((certificate) => !known.has(keyOf(certificate)))
    .map((certificate) => ({
      type: 'Warning',
      reason: certificate.state === 'Expired' ? 'CertificateExpired' : 'CertificateExpiring',
      action: 'Observe',
      note: describeCertificate(certificate),
    }));
}

/** Dead voters leave no fault tolerance. This is reported at once, without waiting for the removal delay. */
function toleranceLost(before: RaftClusterStatus, after: RaftClusterStatus): readonly StatusEvent[] {
  const dead = deadVotersAtZeroTolerance(after);
  if (dead.length === 0 || deadVotersAtZeroTolerance(before).length > 0) return [];
  const note =
    `Losing one more voter will break quorum: ${after.liveVoters} of ${after.voters} voters are live. ` +
    `Dead voters still count toward quorum: ${dead.join(', ')}. Do not stop any other pod until they are removed.`;
  return [{ type: 'Warning', reason: 'DeadVoterPending', action: 'Observe', note }];
}

/** Leaves out the pod that the operator's own scaling step stopped. */
function deadVotersAtZeroTolerance({
  faultTolerance,
  leader,
  members = [],
  scaling,
}: RaftClusterStatus): readonly string[] {
  if (faultTolerance !== 0 || leader === undefined) return [];
  const dead = members.filter(({ suffrage, live, verdict }) => suffrage === 'Voter' && !live && verdict !== 'Keep');
  const isOwnStep = dead.length === 1 && scaling?.from !== undefined && scaling.from > scaling.replicas;
  return isOwnStep ? [] : dead.map(labelOf);
}

const action = 'Scale';

/** The events for each step towards `spec.replicas`, and for reaching it. */
function scalingEventsBetween(before: RaftClusterStatus, after: RaftClusterStatus): readonly StatusEvent[] {
  return [
    ...oneWayScaleDown(before, after),
    ...scaleDownLimited(before, after),
    ...stepBegun(before, after),
    ...sizeReached(before, after),
    ...sizeContested(before, after),
  ];
}

/** Raised as soon as fewer pods are requested, before any member is removed. */
function oneWayScaleDown(before: RaftClusterStatus, after: RaftClusterStatus): StatusEvent[] {
  return (after.statefulSets ?? []).flatMap(({ name, replicas, scaleDownWarning }) => {
    const earlier = before.statefulSets?.find((row) => row.name === name);
    const note = earlier?.scaleDownWarning ?? scaleDownWarning;
    if (!earlier || note === undefined) return [];
    const requested = requestedIn(after, name, replicas);
    // Scaling to zero removes no member.
    const isLower = requested > 0 && requested < requestedIn(before, name, earlier.replicas);
    return isLower ? [{ type: 'Warning', reason: 'ScaleDownOneWay', action, note }] : [];
  });
}

function requestedIn({ scaling }: RaftClusterStatus, set: string, replicas: number): number {
  return scaling?.statefulSet === set ? Math.min(scaling.wanted, replicas) : replicas;
}

/** Raised before the first step of a scale-down that cannot reach `spec.replicas`. */
function scaleDownLimited(before: RaftClusterStatus, after: RaftClusterStatus): StatusEvent[] {
  const stopsAt = after.scaling?.stopsAt;
  const scaled = after.conditions?.find(({ type }) => type === 'Scaled');
  if (stopsAt === undefined || stopsAt === before.scaling?.stopsAt || !scaled) return [];
  return [{ type: 'Warning', reason: 'ScalingBlocked', action, note: scaled.message }];
}

function stepBegun({ scaling: before }: RaftClusterStatus, { scaling: after }: RaftClusterStatus): StatusEvent[] {
  if (after?.from === undefined || after.startedAt === before?.startedAt) return [];
  const { statefulSet, from, replicas, wanted: desired } = after;
  const isTowards = Math.sign(desired - from) === replicas - from;
  const detour =
    replicas < from
      ? 'to recreate its last pod, whose member was removed'
      : 'to restore a pod that became a voter again';
  const why = isTowards ? `because spec.replicas is ${desired}` : detour;
  const note = `Scaling StatefulSet ${statefulSet} from ${from} to ${counted(replicas, 'replica')} ${why}.`;
  return [{ type: 'Normal', reason: replicas < from ? 'ScalingDown' : 'ScalingUp', action, note }];
}

function sizeReached(before: RaftClusterStatus, after: RaftClusterStatus): StatusEvent[] {
  const [was, is] = [before, after].map(({ conditions }) => conditions?.find(({ type }) => type === 'Scaled'));
  if (was?.status !== 'False' || is?.status !== 'True') return [];
  return [{ type: 'Normal', reason: is.reason, action, note: is.message }];
}

function sizeContested(before: RaftClusterStatus, after: RaftClusterStatus): StatusEvent[] {
  const [was, is] = [before, after].map(({ conditions }) => conditions?.find(({ type }) => type === 'SizeContested'));
  return is && !was ? [{ type: 'Warning', reason: is.reason, action, note: is.message }] : [];
}
