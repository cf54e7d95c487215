/** What `replace` shows and checks before it changes anything. */
import type { Message } from '../../../api/advice/message.ts';
import { text } from '../../../api/advice/text.ts';
import { persistentVolumeClaims, pods } from '../../../kube/resource.ts';
import { podOfMember } from '../../../membership/model/identity.ts';
import { ordinalIn } from '../../../membership/views/responses.ts';
import { pvcsOf } from '../../../membership/views/volumes.ts';
import type { Inspection } from '../../inspect/inspect.ts';
import { CommandError, RefusedError } from '../../io/outcome.ts';
import { Forbidden } from '../../kube/api.ts';
import type { Session } from '../../kube/session.ts';
import { firstPoll } from '../../operation/first-poll.ts';
import { leasesOf } from '../../operation/lease.ts';
import type { OperationLease } from '../../operation/lease.ts';
import { StoreConnection } from '../../operation/store.ts';
import type { Poll } from '../../operation/store.ts';
import type { Basis, Consent } from '../plan/consent.ts';
import { lossRefusal, planFor } from '../plan/plan.ts';
import type { ReplacementPlan } from '../plan/plan.ts';
import type { Objection } from '../plan/procedure.ts';
import { refusalSummary } from '../plan/preview.ts';
import { hasPod, readSubject } from '../read/subject.ts';
import type { PodToReplace } from '../read/subject.ts';
import { readReplacementRecords, recordLifetime } from '../record.ts';
import type { ReplacementRecord } from '../record.ts';
import type { Request } from '../request.ts';
import { removalRefusal } from './execute.ts';
import { isReplaced } from './next.ts';

export interface PlanFlags {
  readonly dryRun?: true;
  readonly acceptDataLoss?: true;
  readonly startOver?: true;
  readonly plan?: string;
}

/** An entry of `plan` in the JSON output. `losses` need `--accept-data-loss`. */
export interface PodPlan extends Consent {
  readonly pod: string;
  readonly notes: readonly Message[];
}

interface Prepared extends PodPlan {
  /** The IDs that `--plan` accepts. */
  readonly ids: readonly string[];
  /** Absent if the old pod does not exist. */
  readonly subject?: PodToReplace;
  readonly objection?: Objection;
  readonly removesMember?: boolean;
}

export interface Preparation {
  readonly request: Request;
  readonly store: StoreConnection;
  readonly poll: Poll;
  readonly leases: readonly OperationLease[];
  /** Those that still count. */
  readonly records: readonly ReplacementRecord[];
  readonly plans: readonly Prepared[];
  readonly basis: Basis;
}

interface Inputs {
  readonly session: Session;
  readonly inspection: Inspection;
  readonly request: Request;
}

export async function prepare(
  session: Session,
  first: Inspection,
  request: Request,
  flags: PlanFlags,
): Promise<Preparation> {
  const store = new StoreConnection(session, first, first.given.named, undefined);
  const poll = await firstPoll(session, store, first.discovered.group[0].set.name);
  const inputs = { session, inspection: store.inspectionAt(poll), request };
  const leases = leasesOf(session, poll.snapshot);
  const stored = await readReplacementRecords(leases);
  const records = await currentRecords(stored, inputs, flags);
  const recordOf = (pod: string) => records.find((each) => each.pod === pod);
  const plans = await Promise.all(request.pods.map(async (pod) => preparePod(pod, recordOf(pod), inputs)));
  const basis = {
    namespace: session.namespace,
    records: stored,
    pods: plans.flatMap(({ subject }) => subject?.pod ?? []),
  };
  return { request, store, poll, leases, records, plans, basis };
}

/** Without the records that would make a new request look like an old one. */
async function currentRecords(
  stored: readonly ReplacementRecord[],
  { session: { api, clock }, inspection, request }: Inputs,
  { startOver, plan }: PlanFlags,
): Promise<readonly ReplacementRecord[]> {
  const requested = stored.filter(({ pod }) => request.pods.includes(pod));
  const areReplaced = await Promise.all(requested.map(async (record) => isReplaced(api, record, inspection)));
  const replaced = new Set(requested.filter((_, index) => areReplaced[index]));
  const { raft, settings, traits } = inspection.context;
  // However long a learner has waited, the run that `status` advises must promote it, and not replace it again.
  const isLearner = ({ pod }: ReplacementRecord) =>
    traits.joining !== undefined &&
    raft.configuration.some(({ name, suffrage }) => suffrage !== 'Voter' && podOfMember(name, settings) === pod);
  const isExpired = requested.every(
    (record) => replaced.has(record) && !isLearner(record) && clock.now().wall - record.updatedAt > recordLifetime,
  );
  // Another plan than the recorded one is from a later preview.
  const isOver = (record: ReplacementRecord) =>
    startOver === true || isExpired || (plan ?? record.plan) !== record.plan;
  return stored.filter((record) => !(replaced.has(record) && isOver(record)));
}

async function preparePod(pod: string, record: ReplacementRecord | undefined, inputs: Inputs): Promise<Prepared> {
  const { session, inspection, request } = inputs;
  const exists = hasPod(pod, inspection);
  const ids = record ? [record.plan] : [];
  const empty = { pod, losses: [], isForced: false, ids };
  if (record && (await isReplaced(session.api, record, inspection)))
    return { ...empty, notes: ['An earlier run gave it a new volume. To replace it again, pass --start-over.'] };
  const isLater = pod !== request.pods[0];
  if ((isLater || record) && !exists)
    return { ...empty, notes: ['The pod does not exist now, and is checked in its turn.'] };
  const subject = { ...(await readSubject(session, inspection, pod, request, record)), staysStopped: isLater };
  const known = { ...empty, subject, isForced: subject.isStranded };
  const held = subject.isHeld
    ? ['An earlier run holds this pod. This one replaces it, or releases it if it is needed.']
    : [];
  const plan = planFor(subject);
  if ('verdict' in plan) {
    const losses = [...(record?.losses ?? []), ...subject.volumes.unkept];
    return { ...known, losses, notes: [...held, text`Not yet: ${plan.message}`], objection: plan };
  }
  const isSamePlan = record?.podUid === subject.pod.uid && plan.losses.every((loss) => record.losses.includes(loss));
  return {
    ...known,
    notes: [
      ...held,
      ...healthNotes(subject),
      ...plan.notes,
      describeSteps(plan, subject),
      describeReturn(plan, subject),
    ],
    losses: [...plan.losses, ...plan.unkept],
    ids: isSamePlan ? [...ids, plan.id] : [plan.id],
    removesMember: plan.procedure.removal !== undefined,
  };
}

function describeSteps({ procedure: { removal } }: ReplacementPlan, { pod, volumes }: PodToReplace): string {
  const pvcs = volumes.data.filter(({ isDeleting }) => !isDeleting).length;
  const steps = [
    !pod.terminating && 'stop the pod',
    removal !== undefined && `remove member ${removal}`,
    pvcs > 0 && `delete its ${pvcs > 1 ? 'PVCs' : 'PVC'}`,
    'let Kubernetes recreate the pod',
  ];
  return `Steps: ${steps.filter((each) => each !== false).join(', ')}.`;
}

/** A mistyped ordinal must not look like the broken pod. */
function healthNotes({ pod, isLive }: PodToReplace): readonly string[] {
  return isLive && pod.ready ? [`Pod ${pod.name} is healthy now: it is Ready and a live member.`] : [];
}

function describeReturn(
  { procedure: { removal, learner } }: ReplacementPlan,
  { pod, volumes, record }: PodToReplace,
): string {
  const survivesStop = volumes.data.length > 0 && volumes.data.every(({ isDeleting }) => !isDeleting);
  const isRemoved = record?.member !== undefined && removal === undefined;
  if (isRemoved || record?.changesMembers === true || (pod.terminating && !survivesStop))
    return 'The point of no return has passed.';
  const at = (point: string) => `The point of no return is ${point}. Until then, --abort undoes everything.`;
  if (!survivesStop) return at('the stop of the pod');
  if (removal !== undefined) return at('the removal of the member');
  return at(learner === undefined ? 'the deletion of the PVC' : 'the addition of the learner');
}

/** The live pods that an earlier run has stopped, and that a store without a leader may need back at once. */
export function neededPods({ plans, poll }: Preparation): readonly string[] {
  const { state, raft } = poll.cluster.context;
  const mayBeMember = ({ members }: PodToReplace) => members.length > 0 || raft.configuration.length === 0;
  if (state.leader) return [];
  return plans.flatMap(({ pod, subject }) => (subject?.wasStopped === true && mayBeMember(subject) ? pod : []));
}

/** Why the run must not start. One that follows an unfinished run starts anyway, because only it can roll that back. */
export function replacementRefusalOf(plans: readonly Prepared[], flags: PlanFlags): CommandError | undefined {
  const isUnfinished = ({ subject }: Prepared) =>
    subject !== undefined &&
    (subject.isHeld || (subject.pod.terminating && subject.record?.podUid === subject.pod.uid));
  const mustStart = !flags.dryRun && plans.some(isUnfinished);
  const [first] = plans;
  if (first?.objection && !mustStart) {
    const message = text`${refusalSummary(first.pod, first.objection)} ${first.objection.message}`;
    return first.objection.verdict === 'findings' ? new RefusedError(message) : new CommandError(message);
  }
  const { plan } = flags;
  if (plan !== undefined && !plans.every(({ ids }) => ids.includes(plan)))
    return new RefusedError('The state has changed. Run the preview again.');
  const losses = plans.flatMap((each) => each.losses);
  return losses.length > 0 && !flags.acceptDataLoss && !mustStart ? new RefusedError(lossRefusal(losses)) : undefined;
}

/** A missing permission must not show only after the pod has stopped. */
export async function requirePermissions(
  { api, namespace }: Session,
  { store, poll, plans, leases }: Preparation,
): Promise<void> {
  // By name, because a role can be limited to these objects.
  const objects = plans.flatMap(({ pod }) => [
    { resource: pods, name: pod },
    ...leases
      .filter(({ set }) => ordinalIn(set.name, pod) !== undefined)
      .flatMap(({ set }) => pvcsOf(set, pod))
      .map((name) => ({ resource: persistentVolumeClaims, name })),
  ]);
  for (const object of objects) {
    for (const verb of ['patch', 'delete']) {
      const permission = { ...object, verb, namespace };
      if (!(await api.allows(permission))) throw new Forbidden(permission);
    }
  }
  if (!plans.some(({ removesMember }) => removesMember)) return;
  const { kind } = (await store.onLeader(poll, async (node, driver) => driver.mayRemove(node))) ?? {};
  if (kind === 'unauthorized' || kind === 'forbidden' || kind === 'unsupported') throw removalRefusal(kind, poll);
}
