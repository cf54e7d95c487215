/** A replacement that no run continues. The store can look healthy meanwhile. */
import { ranked } from '../../api/advice/ranking.ts';
import type { Step } from '../../api/advice/step.ts';
import { sentences } from '../../api/advice/text.ts';
import { waitKinds } from '../../api/deadlines.ts';
import { continueOrAbort, describeHold, describeLearner } from '../../api/advice/replacement.ts';
import { stores } from '../../api/stores.ts';
import type { CachedSet } from '../../controller/cache/projections.ts';
import { desiredPodsOf } from '../../membership/model/observation.ts';
import { ordinalIn } from '../../membership/views/responses.ts';
import type { Session } from '../kube/session.ts';
import type { Pod, Snapshot } from '../kube/snapshot.ts';
import { OperationLease } from '../operation/lease.ts';
import { findPod, isHeld } from '../replace/hold.ts';
import { parseRecords, recordLifetime } from '../replace/record.ts';
import type { ReplacementRecord } from '../replace/record.ts';
import { inOrder } from '../replace/request.ts';
import { found, withVia } from './findings.ts';
import type { Report } from './report.ts';
import { optionalRead } from './unread.ts';
import { verdictOf } from './verdict.ts';

interface Unfinished {
  readonly pod: string;
  readonly state: string;
  /** Nothing but the replacement keeps the pod from voting, so other advice on it would mislead. */
  readonly isCause: boolean;
  /** The last two are for a Lease that cannot be read, before and after the operator's deadline. */
  readonly run: 'stopped' | 'unknown' | 'overdue';
}

/** Sends no request unless a pod looks as if it were being replaced. */
export async function withReplacements(
  session: Session,
  report: Report,
  { snapshot, via }: { readonly snapshot: Snapshot; readonly via?: Step['via'] },
): Promise<Report> {
  const sets = [...snapshot.sets.values()];
  const all = (await Promise.all(sets.map(async (set) => unfinishedIn(set, session, report, snapshot)))).flat();
  if (all.length === 0) return report;
  const pods = [...inOrder(all.map(({ pod }) => pod))];
  const isStopped = all.every(({ run }) => run === 'stopped');
  const message = sentences(
    ...all.map(({ state }) => state),
    !isStopped && 'Cannot read the Lease that shows whether the replacement still runs.',
    continueOrAbort({ namespace: report.namespace, raftCluster: report.name, pods }, isStopped ? 'stopped' : 'unknown'),
  );
  const finding = withVia(found('Remark', 'ReplacementUnfinished', message, ...pods), via);
  const others = report.findings.filter(({ cause }) => cause !== finding.cause);
  const isStalled = others.length < report.findings.length;
  if (!isStalled && all.every(({ run }) => run === 'unknown')) return { ...report, findings: [...others, finding] };

  const explained = all.filter(({ isCause }) => isCause).map(({ pod }) => pod);
  const kept = others.filter(
    ({ source, subjects }) =>
      !['Container', 'Membership', 'Pod', 'Member'].includes(source) ||
      subjects.length === 0 ||
      subjects.some((each) => !explained.includes(each)),
  );
  return {
    ...report,
    ...verdictOf([{ verdict: 'findings', text: `Unfinished replacement: ${pods.join(', ')}.` }, ...report.headlines]),
    findings: ranked([...kept, { ...finding, source: explained.length > 0 ? 'Replacement' : 'Member' }]),
  };
}

async function unfinishedIn(
  set: CachedSet,
  session: Session,
  report: Report,
  { pods }: Snapshot,
): Promise<readonly Unfinished[]> {
  const held = [...pods.values()].filter((pod) => pod.isBeingReplaced && ordinalIn(set.name, pod.name) !== undefined);
  const lacking = desiredPodsOf(set).filter((pod) => !pods.get(pod)?.isBeingReplaced && mayBeJoining(pod, report));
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
      const member = memberOf(name, report);
      const isCause = hasLeader(report) || (member?.isVoter === true && member.state === 'not live');
      return { pod: name, state: describeHold(name), isCause, run: lease ? 'stopped' : byAge };
    }),
  );
  const records = parseRecords(lease?.replacements).filter(({ pod }) => lacking.includes(pod));
  return [...holds.flat(), ...records.flatMap((record) => recorded(record, pods.get(record.pod), report, now))];
}

/** A pod that could not be queried shows nothing. Stores other than etcd promote their members themselves. */
function mayBeJoining(pod: string, report: Report): boolean {
  const member = memberOf(pod, report);
  if (!member) return report.verdict !== 'healthy' && hasLeader(report);
  return isLearner(pod, report) || ['not live', 'sealed'].includes(member.state) || member.podStatus === 'Terminating';
}

function recorded(record: ReplacementRecord, current: Pod | undefined, report: Report, now: number): Unfinished | [] {
  const { pod, podUid, role, updatedAt } = record;
  const about = { pod, run: 'stopped' } as const;
  if (current?.uid === podUid && current.terminating)
    return { ...about, state: `The old pod ${pod} is still terminating.`, isCause: hasLeader(report) };
  const isLive = memberOf(pod, report)?.state === 'live';
  if (isLearner(pod, report)) return { ...about, state: describeLearner(pod), isCause: isLive };
  // The pod may have joined since, and then restarted or failed.
  const isRestarted =
    current?.terminating === true || (current?.createdAt ?? 0) > updatedAt + waitKinds.Replacement.after;
  if (isLive || isRestarted || role === 'nonMember' || now - updatedAt > recordLifetime) return [];
  return { ...about, state: `Pod ${pod} is not a live member, and its replacement was interrupted.`, isCause: false };
}

function isLearner(pod: string, report: Report): boolean {
  return stores[report.store].capabilities.addsLearners && memberOf(pod, report)?.isVoter === false;
}

function memberOf(name: string, { members }: Report) {
  return members.find(({ pod }) => pod === name);
}

function hasLeader({ members }: Report): boolean {
  return members.some(({ role }) => role === 'leader');
}
