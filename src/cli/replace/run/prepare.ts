/** What `replace` shows and checks before it changes anything. */
import type { Message } from '../../../api/advice/message.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import { persistentVolumeClaims, pods } from '../../../kube/resource.ts';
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
import type { Basis, Consent, Risks } from '../plan/consent.ts';
import { acceptsNoBackup, riskRefusal } from '../plan/consent.ts';
import { planFor, planWithWaivers } from '../plan/plan.ts';
import type { Objection } from '../plan/procedure.ts';
import { refusalSummary } from '../plan/preview.ts';
import { describeReturn, describeSteps, healthNotes, replacedNotes } from '../plan/step-notes.ts';
import { hasPod, readSubject } from '../read/subject.ts';
import type { PodToReplace } from '../read/subject.ts';
import { readReplacementRecords } from '../record.ts';
import type { ReplacementRecord } from '../record.ts';
import type { NeededFlag, Request } from '../request.ts';
import { currentRecords } from './current-records.ts';
import { removalRefusal } from './execute.ts';
import { isReplaced } from './next.ts';

export interface PlanFlags {
  readonly dryRun?: true;
  readonly acceptDataLoss?: true;
  readonly startOver?: true;
  readonly plan?: string;
}

export interface PodPlan extends Consent {
  readonly pod: string;
  readonly notes: readonly Message[];
  /** The missing flags that a dry run has assumed, to make this plan. */
  readonly waivers: readonly NeededFlag[];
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
  readonly plans: readonly PodPlan[];
  readonly basis: Basis;
}

interface Inputs {
  readonly session: Session;
  readonly inspection: Inspection;
  readonly request: Request;
  readonly isDryRun: boolean;
}

export async function prepare(
  session: Session,
  first: Inspection,
  request: Request,
  flags: PlanFlags,
): Promise<Preparation> {
  const store = new StoreConnection(session, first, first.given.named, undefined);
  const poll = await firstPoll(session, store, first.discovered.group[0].set.name);
  const inputs = { session, inspection: store.inspectionAt(poll), request, isDryRun: flags.dryRun === true };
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

async function preparePod(pod: string, record: ReplacementRecord | undefined, inputs: Inputs): Promise<PodPlan> {
  const { session, inspection, request } = inputs;
  const exists = hasPod(pod, inspection);
  const ids = record ? [record.plan] : [];
  const empty = { pod, losses: [], unkept: [], waivers: [], isForced: false, ids };
  if (record && (await isReplaced(session.api, record, inspection)))
    return { ...empty, notes: replacedNotes(record, request) };
  const isLater = pod !== request.pods[0];
  if ((isLater || record) && !exists)
    return { ...empty, notes: ['The pod does not exist now, and is checked in its turn.'] };
  const subject = { ...(await readSubject(session, inspection, pod, request, record)), staysStopped: isLater };
  const known = {
    ...empty,
    subject,
    isForced: subject.isStranded || subject.mayBeStranded,
    unkept: subject.volumes.unkept,
  };
  const held = subject.isHeld
    ? ['An earlier run holds this pod. This one replaces it, or releases it if it is needed.']
    : [];
  const { plan, waivers } = inputs.isDryRun ? planWithWaivers(subject) : { plan: planFor(subject), waivers: [] };
  if ('verdict' in plan) {
    const objection = { ...plan, message: sentences(...waivers.map(({ reason }) => reason), plan.message) };
    return { ...known, losses: record?.losses ?? [], notes: [...held, text`Not yet: ${objection.message}`], objection };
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
    losses: plan.losses,
    waivers,
    ids: isSamePlan ? [...ids, plan.id] : [plan.id],
    removesMember: plan.procedure.removal !== undefined,
  };
}

/** The live pods that an earlier run has stopped, and that a store without a leader may need back at once. */
export function neededPods({ plans, poll }: Preparation): readonly string[] {
  const { state, raft } = poll.cluster.context;
  const mayBeMember = ({ members }: PodToReplace) => members.length > 0 || raft.configuration.length === 0;
  if (state.leader) return [];
  return plans.flatMap(({ pod, subject }) => (subject?.wasStopped === true && mayBeMember(subject) ? pod : []));
}

/** Why the run must not start. One that follows an unfinished run starts anyway, because only it can roll that back. */
export function replacementRefusalOf(plans: readonly PodPlan[], flags: PlanFlags): CommandError | undefined {
  const isUnfinished = ({ subject }: PodPlan) =>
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
  const risks = plans.map((each) => unaccepted(each, flags));
  const [losses, unkept] = [risks.flatMap((each) => each.losses), risks.flatMap((each) => each.unkept)];
  if (flags.dryRun || mustStart || losses.length + unkept.length === 0) return undefined;
  return new RefusedError(riskRefusal({ losses, unkept }));
}

/** `--accept-data-loss` also accepts a missing backup, as it did before there was `--no-backup`. */
function unaccepted({ losses, unkept, subject }: PodPlan, { acceptDataLoss }: PlanFlags): Risks {
  if (acceptDataLoss) return { losses: [], unkept: [] };
  return { losses, unkept: subject && acceptsNoBackup(subject) ? [] : unkept };
}

export function missingFlags(plan: PodPlan, flags: PlanFlags): readonly NeededFlag[] {
  const { losses, unkept } = unaccepted(plan, flags);
  return [
    ...plan.waivers,
    ...unkept.map((reason) => ({ flag: '--no-backup', reason }) as const),
    ...losses.map((reason) => ({ flag: '--accept-data-loss', reason }) as const),
  ];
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
