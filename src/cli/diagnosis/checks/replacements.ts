/** A replacement that no run continues. The store can look healthy meanwhile. */
import { ranked } from '../../../api/advice/ranking.ts';
import { sentences } from '../../../api/advice/text.ts';
import { waitKinds } from '../../../api/deadlines.ts';
import { continueOrAbort, describeHold, describeLearner } from '../../../api/advice/replacement.ts';
import { stores } from '../../../api/stores.ts';
import type { CachedSet } from '../../../controller/cache/projections.ts';
import { desiredPodsOf } from '../../../membership/model/observation.ts';
import { ordinalIn } from '../../../membership/views/responses.ts';
import type { Session } from '../../kube/session.ts';
import type { Pod, Snapshot } from '../../kube/snapshot.ts';
import { OperationLease } from '../../operation/lease.ts';
import { findPod, isHeld } from '../../replace/hold.ts';
import { parseRecords, recordLifetime } from '../../replace/record.ts';
import type { ReplacementRecord } from '../../replace/record.ts';
import { inOrder } from '../../replace/request.ts';
import { found, withVia } from '../findings.ts';
import { isHealthy } from '../report.ts';
import type { DraftReport } from '../report.ts';
import { optionalRead } from '../unread.ts';
import type { Subject } from '../subject.ts';

interface Unfinished {
  readonly pod: string;
  readonly state: string;
  /** Nothing but the replacement keeps the pod from voting, so other advice on it would mislead. */
  readonly isCause: boolean;
  /** The last two are for a Lease that cannot be read, before and after the operator's deadline. */
  readonly run: 'stopped' | 'unknown' | 'overdue';
}

/** Sends no request unless a pod looks as if it were being replaced. */
export async function checkReplacements(
  diagnosis: DraftReport,
  { session, snapshot, via }: Subject,
): Promise<DraftReport> {
  const sets = [...snapshot.sets.values()];
  const all = (await Promise.all(sets.map(async (set) => unfinishedIn(set, session, diagnosis, snapshot)))).flat();
  if (all.length === 0) return diagnosis;
  const pods = [...inOrder(all.map(({ pod }) => pod))];
  const isStopped = all.every(({ run }) => run === 'stopped');
  const message = sentences(
    ...all.map(({ state }) => state),
    !isStopped && 'Cannot read the Lease that shows whether the replacement still runs.',
    continueOrAbort(
      { namespace: diagnosis.namespace, raftCluster: diagnosis.name, pods },
      isStopped ? 'stopped' : 'unknown',
    ),
  );
  const finding = withVia(found('Remark', 'ReplacementUnfinished', message, ...pods), via);
  const others = diagnosis.findings.filter(({ cause }) => cause !== finding.cause);
  const isStalled = others.length < diagnosis.findings.length;
  if (!isStalled && all.every(({ run }) => run === 'unknown')) return { ...diagnosis, findings: [...others, finding] };

  const explained = all.filter(({ isCause }) => isCause).map(({ pod }) => pod);
  const kept = others.filter(
    ({ source, subjects }) =>
      !['Container', 'Membership', 'Pod', 'Member'].includes(source) ||
      subjects.length === 0 ||
      subjects.some((each) => !explained.includes(each)),
  );
  return {
    ...diagnosis,
    headlines: [{ verdict: 'findings', text: `Unfinished replacement: ${pods.join(', ')}.` }, ...diagnosis.headlines],
    findings: ranked([...kept, { ...finding, source: explained.length > 0 ? 'Replacement' : 'Member' }]),
  };
}

async function unfinishedIn(
  set: CachedSet,
  session: Session,
  diagnosis: DraftReport,
  { pods }: Snapshot,
): Promise<readonly Unfinished[]> {
  const held = [...pods.values()].filter((pod) => pod.isBeingReplaced && ordinalIn(set.name, pod.name) !== undefined);
  const lacking = desiredPodsOf(set).filter((pod) => !pods.get(pod)?.isBeingReplaced && mayBeJoining(pod, diagnosis));
  if (held.length + lacking.length === 0) return [];
  const { value: lease } = await optionalRead('the Lease', new OperationLease(session, set).observe());
  if (lease?.isRenewed === true) return [];
  const now = session.clock.now().wall;
  const holds = await Promise.all(
    held.map(async ({ namespace, name, graceEndsAt = now }): Promise<Unfinished | []> => {
      // A run may have finished, and deleted its Lease, since the pods were listed.
      const current = await findPod(session.api, namespace, name);
      if (!current || !isHeld(current)) return [];
      const byAge = now - graceEndsAt >= waitKinds.Replacement.after ? 'overdue' : 'unknown';
      // Without a leader, releasing a pod helps only if it is stopped and still has its vote.
      const member = memberOf(name, diagnosis);
      const isCause = hasLeader(diagnosis) || (member?.isVoter === true && member.state === 'not live');
      return { pod: name, state: describeHold(name), isCause, run: lease ? 'stopped' : byAge };
    }),
  );
  const records = parseRecords(lease?.replacements).filter(({ pod }) => lacking.includes(pod));
  return [...holds.flat(), ...records.flatMap((record) => recorded(record, pods.get(record.pod), diagnosis, now))];
}

/** A pod that could not be queried shows nothing. Stores other than etcd promote their members themselves. */
function mayBeJoining(pod: string, diagnosis: DraftReport): boolean {
  const member = memberOf(pod, diagnosis);
  if (!member) return !isHealthy(diagnosis) && hasLeader(diagnosis);
  return (
    isLearner(pod, diagnosis) || ['not live', 'sealed'].includes(member.state) || member.podStatus === 'Terminating'
  );
}

function recorded(
  record: ReplacementRecord,
  current: Pod | undefined,
  diagnosis: DraftReport,
  now: number,
): Unfinished | [] {
  const { pod, podUid, role, updatedAt } = record;
  const about = { pod, run: 'stopped' } as const;
  if (current?.uid === podUid && current.terminating)
    return { ...about, state: `The old pod ${pod} is still terminating.`, isCause: hasLeader(diagnosis) };
  const isLive = memberOf(pod, diagnosis)?.state === 'live';
  if (isLearner(pod, diagnosis)) return { ...about, state: describeLearner(pod), isCause: isLive };
  // The pod may have joined since, and then restarted or failed.
  const isRestarted =
    current?.terminating === true || (current?.createdAt ?? 0) > updatedAt + waitKinds.Replacement.after;
  if (isLive || isRestarted || role === 'nonMember' || now - updatedAt > recordLifetime) return [];
  return { ...about, state: `Pod ${pod} is not a live member, and its replacement was interrupted.`, isCause: false };
}

function isLearner(pod: string, diagnosis: DraftReport): boolean {
  return stores[diagnosis.store].capabilities.addsLearners && memberOf(pod, diagnosis)?.isVoter === false;
}

function memberOf(name: string, { members }: DraftReport) {
  return members.find(({ pod }) => pod === name);
}

function hasLeader({ members }: DraftReport): boolean {
  return members.some(({ role }) => role === 'leader');
}
