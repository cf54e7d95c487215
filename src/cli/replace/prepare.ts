/** What `replace` shows and checks before it changes anything. */
import type { Message } from '../../api/advice/message.ts';
import { text } from '../../api/advice/text.ts';
import { persistentVolumeClaims, pods } from '../../kube/resource.ts';
import { CommandError, Refusal } from '../io/outcome.ts';
import { Forbidden } from '../kube/api.ts';
import type { Session } from '../kube/session.ts';
import type { Poll, Store } from '../restart/store.ts';
import { removalRefusal } from './run/execute.ts';
import { isReplaced } from './run/next.ts';
import { planFor } from './plan/plan.ts';
import type { Plan } from './plan/plan.ts';
import { refusalSummary } from './preview.ts';
import type { Objection } from './plan/procedure.ts';
import type { ReplacementRecord } from './record.ts';
import type { Request } from './request.ts';
import { hasPod, readSubject, workloadOf } from './read/subject.ts';

/** An entry of `plan` in the JSON output. */
export interface PodPlan {
  readonly pod: string;
  readonly notes: readonly Message[];
  /** What needs `--accept-data-loss`. */
  readonly losses: readonly string[];
  readonly isForced: boolean;
}

export interface Prepared extends PodPlan {
  /** The IDs that `--plan` accepts. */
  readonly ids: readonly string[];
  readonly removesMember: boolean;
  readonly objection?: Objection;
  /** An earlier run has left the pod held, so this one has to go on or release it. */
  readonly isHeld: boolean;
}

interface Inputs {
  readonly session: Session;
  readonly store: Store;
  readonly poll: Poll;
  readonly request: Request;
  readonly records: readonly ReplacementRecord[];
}

/** Milliseconds after which a pod that got its new volume counts as a new case. */
const recordLifetime = 3_600_000;

/** Without the records that would make a new request look like an old one. */
export async function currentRecords(inputs: Inputs, startsOver: boolean): Promise<readonly ReplacementRecord[]> {
  const { session, store, poll, request, records } = inputs;
  const areCurrent = await Promise.all(
    records.map(async (record) => {
      const isOld = startsOver || session.clock.now().wall - record.updatedAt > recordLifetime;
      const isRequested = request.pods.includes(record.pod);
      return !(isRequested && isOld && (await isReplaced(session.api, record, store.inspectionAt(poll))));
    }),
  );
  return records.filter((_, index) => areCurrent[index]);
}

export async function preparePod(pod: string, { session, store, poll, request, records }: Inputs): Promise<Prepared> {
  const inspection = store.inspectionAt(poll);
  workloadOf(pod, inspection);
  const record = records.find((each) => each.pod === pod);
  const ids = record ? [record.plan] : [];
  const empty = { pod, notes: [], losses: [], isForced: false, ids, removesMember: false, isHeld: false };
  if (record && (await isReplaced(session.api, record, inspection)))
    return { ...empty, notes: ['An earlier run gave it a new volume. To replace it again, pass --start-over.'] };
  const isLater = pod !== request.pods[0];
  if ((isLater || record) && !hasPod(pod, inspection))
    return { ...empty, notes: ['The pod does not exist now, and is checked in its turn.'] };
  const subject = { ...(await readSubject(session, inspection, pod, request, record)), staysStopped: isLater };
  const known = { ...empty, isForced: subject.isStranded, isHeld: subject.isHeld };
  const plan = planFor(subject);
  if ('verdict' in plan) {
    const losses = [...(record?.losses ?? []), ...subject.volumes.unkept];
    return { ...known, losses, notes: [text`Not yet: ${plan.message}`], objection: plan };
  }
  const isSamePlan = record?.podUid === subject.pod.uid && plan.losses.every((loss) => record.losses.includes(loss));
  return {
    ...known,
    notes: [...plan.notes, describeSteps(plan, subject.volumes.data.length)],
    losses: [...plan.losses, ...plan.unkept],
    ids: isSamePlan ? [...ids, plan.id] : [plan.id],
    removesMember: plan.procedure.removal !== undefined,
  };
}

function describeSteps({ procedure: { removal } }: Plan, pvcs: number): string {
  const steps = [
    'stop the pod',
    removal !== undefined && `remove member ${removal}`,
    pvcs > 0 && `delete its ${pvcs > 1 ? 'PVCs' : 'PVC'}`,
    'let Kubernetes recreate it',
  ];
  return `Steps: ${steps.filter((each) => each !== false).join(', ')}.`;
}

export function errorFor(pod: string, objection: Objection): CommandError {
  const message = text`${refusalSummary(pod, objection)} ${objection.message}`;
  return objection.verdict === 'findings' ? new Refusal(message) : new CommandError(message);
}

/** A missing permission must not show only after the pod has stopped. */
export async function requirePermissions({ session, store, poll }: Inputs, removesMember: boolean): Promise<void> {
  const { api, namespace } = session;
  for (const resource of [pods, persistentVolumeClaims])
    for (const verb of ['patch', 'delete'])
      if (!(await api.allows({ verb, resource, namespace }))) throw new Forbidden({ verb, resource, namespace });
  if (!removesMember) return;
  const { kind } = (await store.onLeader(poll, async (node, driver) => driver.mayRemove(node))) ?? {};
  if (kind === 'unauthorized' || kind === 'forbidden' || kind === 'unsupported') throw removalRefusal(kind, poll);
}
