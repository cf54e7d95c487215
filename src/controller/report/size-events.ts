import { counted } from '../../api/counted.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { StatusEvent } from './status-event.ts';

const action = 'Scale';

/** What a person should be told of the way to `spec.replicas`: each step, and the end. */
export function sizeEventsBetween(before: RaftClusterStatus, after: RaftClusterStatus): readonly StatusEvent[] {
  return [
    ...oneWay(before, after),
    ...limited(before, after),
    ...stepBegun(before, after),
    ...sizeReached(before, after),
    ...sizeContested(before, after),
  ];
}

/** Raised as soon as fewer pods are requested, before any member is removed. */
function oneWay(before: RaftClusterStatus, after: RaftClusterStatus): StatusEvent[] {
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
function limited(before: RaftClusterStatus, after: RaftClusterStatus): StatusEvent[] {
  const stopsAt = after.scaling?.stopsAt;
  const scaled = after.conditions?.find(({ type }) => type === 'Scaled');
  if (stopsAt === undefined || stopsAt === before.scaling?.stopsAt || !scaled) return [];
  return [{ type: 'Warning', reason: 'ScalingBlocked', action, note: scaled.message }];
}

function stepBegun({ scaling: before }: RaftClusterStatus, { scaling: after }: RaftClusterStatus): StatusEvent[] {
  if (after?.from === undefined || after.startedAt === before?.startedAt) return [];
  const { statefulSet, from, replicas, wanted } = after;
  const isTowards = Math.sign(wanted - from) === replicas - from;
  const detour =
    replicas < from
      ? 'to recreate its last pod, whose member was removed'
      : 'to restore a pod that became a voter again';
  const why = isTowards ? `because spec.replicas is ${wanted}` : detour;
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
