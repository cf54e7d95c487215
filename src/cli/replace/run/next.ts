/** Reads what one pod's replacement depends on, and chooses its next step. */
import { persistentVolumeClaims } from '../../../kube/resource.ts';
import { podOfMember } from '../../../membership/model/identity.ts';
import { asRollout } from '../../../membership/plan/disruption/restart/restart.ts';
import { showsContact } from '../../../membership/state/signs-of-life.ts';
import { pvcsOf } from '../../../membership/views/volumes.ts';
import type { Inspection } from '../../inspect/inspect.ts';
import type { Api } from '../../kube/api.ts';
import type { Session } from '../../kube/session.ts';
import { whyAwaited } from '../../operation/awaited-pod.ts';
import type { Poll } from '../../operation/store.ts';
import { readBlockingVolumes } from '../end/kept-volumes.ts';
import { downVoters } from '../plan/etcd.ts';
import { nextJoiningStep } from './joining.ts';
import type { NeedsUser } from './joining.ts';
import { planFor } from '../plan/plan.ts';
import type { ReplacementPlan } from '../plan/plan.ts';
import type { Objection } from '../plan/procedure.ts';
import type { ReplacementRecord } from '../record.ts';
import { possiblyRemoved, removalEvidence } from '../read/removed-pods.ts';
import type { Request } from '../request.ts';
import { nextWrite, retire } from './steps.ts';
import type { ReplacementWrite, ReplacementWait } from './steps.ts';
import { findRaftCluster, hasPod, readSubject, workloadOf } from '../read/subject.ts';
import type { PodToReplace } from '../read/subject.ts';

export interface Round {
  readonly session: Session;
  readonly poll: Poll;
  /** As of `poll`. */
  readonly inspection: Inspection;
  readonly request: Request;
  /** By pod name. */
  readonly records: ReadonlyMap<string, ReplacementRecord>;
  readonly isOverdue: boolean;
}

export interface Next {
  readonly pod: string;
  /** Undefined once the pod is back. */
  readonly step:
    | ReplacementWrite
    | ReplacementWait
    | NeedsUser
    | ({ readonly kind: 'Objection' } & Objection)
    | undefined;
  /** While the old pod exists. */
  readonly old?: { readonly subject: PodToReplace; readonly plan?: ReplacementPlan };
  /** The old pod and its PVCs are gone. */
  readonly isJoining?: true;
}

export async function nextFor(pod: string, round: Round): Promise<Next> {
  const own = await ownNext(pod, round);
  return own.step === undefined || own.step.kind === 'Objection' ? own : ((await clearTheWay(pod, round)) ?? own);
}

async function ownNext(pod: string, round: Round): Promise<Next> {
  const { session, poll, inspection, records } = round;
  const record = records.get(pod);
  if (record && (await isReplaced(session.api, record, inspection))) {
    const { set } = workloadOf(pod, inspection);
    const removed = await readRemovedPods(record, round);
    const blocking = await readBlockingVolumes(session.api, record);
    return { pod, step: nextJoiningStep({ ...round, set, record, removed, blocking }), isJoining: true };
  }
  if (hasPod(pod, inspection)) return planned(pod, round, false, nextWrite);
  return { pod, step: { kind: 'Wait', message: whyAwaited(pod, poll, true) ?? '' } };
}

async function readRemovedPods(
  { pod: replaced, othersHaveData }: ReplacementRecord,
  { session, poll, inspection, request }: Round,
): Promise<readonly string[]> {
  const pods = possiblyRemoved(poll.cluster);
  if (pods.length === 0 || othersHaveData === true) return pods;
  const others = pods.filter((pod) => pod !== replaced);
  return removalEvidence(others, poll.cluster, await findRaftCluster(session, inspection), request) ? pods : [];
}

async function planned(
  pod: string,
  { session, inspection, request, records }: Round,
  staysStopped: boolean,
  stepOf: typeof retire,
): Promise<Next> {
  const subject = { ...(await readSubject(session, inspection, pod, request, records.get(pod))), staysStopped };
  const plan = planFor(subject);
  if ('verdict' in plan) return { pod, step: { kind: 'Objection', ...plan }, old: { subject } };
  return { pod, step: stepOf(subject, plan), old: { subject, plan } };
}

/** etcd adds no member while another is down, so the broken members of later pods are removed before their turn. */
async function clearTheWay(pod: string, round: Round): Promise<Next | undefined> {
  const { poll, inspection, request } = round;
  const { settings, traits, state } = inspection.context;
  const later = request.pods.slice(request.pods.indexOf(pod) + 1);
  if (!traits.joining || later.length === 0 || !hasQuorum(poll)) return undefined;
  for (const { id, name } of downVoters(poll.cluster)) {
    const other = later.find((each) => each === podOfMember(name, settings));
    if (other === undefined) continue;
    if (hasPod(other, inspection)) {
      const next = await planned(other, round, true, retire);
      if (next.step) return next;
      // With OrderedReady, Kubernetes does not create it before its turn.
    } else if (!inspection.snapshot.pods.has(other) && !showsContact(state.leader?.view.records.get(id)))
      return { pod: other, step: { kind: 'RemoveMember', member: id } };
  }
  return undefined;
}

/** A committed configuration alone may be that of a stray cluster. */
function hasQuorum({ cluster, operator }: Poll): boolean {
  const restart = { selected: new Set<string>(), operator, failingSince: undefined, now: cluster.context.now };
  return asRollout(cluster, restart).desiredBudget !== undefined;
}

/** Whether the pod, the PVCs and the member of the record are all gone, or about to be. */
export async function isReplaced(api: Api, record: ReplacementRecord, inspection: Inspection): Promise<boolean> {
  const { snapshot, context } = inspection;
  if (snapshot.pods.get(record.pod)?.uid === record.podUid) return false;
  // In other stores, the new member has the ID of the old one.
  if (context.traits.joining && context.raft.configuration.some(({ id }) => id === record.member)) return false;
  const { namespace } = snapshot;
  const names = pvcsOf(workloadOf(record.pod, inspection).set, record.pod);
  const pvcs = await Promise.all(names.map(async (name) => api.find(persistentVolumeClaims, { namespace, name })));
  const old = pvcs.filter((pvc) => record.pvcUids.includes(pvc?.metadata.uid ?? ''));
  return old.every((pvc) => pvc?.metadata.deletionTimestamp !== undefined);
}
