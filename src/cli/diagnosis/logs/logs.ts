/** Adds what the logs of failing containers show. No other code reads a log. */
import type { Finding } from '../../../api/advice/finding.ts';
import { isQuotedByRule } from '../../../stores/common/log.ts';
import { found, inNameOrder, merged } from '../findings.ts';
import { responds } from '../members.ts';
import { isHealthy } from '../report.ts';
import type { DraftReport } from '../report.ts';
import type { Subject } from '../subject.ts';
import { optionalRead } from '../unread.ts';
import { withLogAdvice } from './advice.ts';
import type { Explained } from './advice.ts';
import { isFailing, lacksPeers, storeContainers } from './containers.ts';
import type { ContainerRun, StoreContainer } from './containers.ts';
import { errorFindings } from './errors.ts';
import type { PodLog } from './errors.ts';
import { excerptOf } from './excerpt.ts';
import { logFormats, loggedCauses, tail } from './logged-cause.ts';
import type { LoggedCause, Surroundings } from './logged-cause.ts';
import { knownSecrets } from './masking.ts';

/** Pods usually fail alike, so more logs would only take longer. */
const maxPods = 5;

interface ReadLog extends PodLog {
  readonly causes: readonly LoggedCause[];
  /** Why the log is not known. */
  readonly unread: readonly Finding[];
}

/** Sends no request for a healthy store. */
export async function checkLogs(diagnosis: DraftReport, subject: Subject): Promise<DraftReport> {
  if (isHealthy(diagnosis)) return diagnosis;
  const { snapshot, settings, via } = subject;
  const { members, findings, namespace } = diagnosis;
  const pods = storeContainers(snapshot, settings);
  const failing = pods.filter((each) => isFailing(each, diagnosis, snapshot));
  const [crashed, running] = [failing.filter(({ run }) => run?.exit), failing.filter(({ run }) => !run?.exit)];
  const leader = pods.find(({ name }) => members.some(({ pod, role }) => pod === name && role === 'leader'));
  const hasLeader = leader !== undefined || findings.some(({ cause }) => cause === 'LeaderUnmanaged');
  const listed = hasLeader ? members.flatMap(({ pod }) => pod ?? []) : [];
  const around = { namespace, hasLeader, pods, listed };
  const read = async (some: readonly StoreContainer[]) =>
    Promise.all(some.flatMap(({ name, run }) => (run ? readLog(name, run, { diagnosis, subject, around }) : [])));
  const chosen = [...crashed, ...running].slice(0, maxPods);
  // A pod that waits for the leader to call logs nothing. Only the leader knows that it cannot get through.
  const witnesses = leader && running.length > 0 && !chosen.includes(leader) ? [leader] : [];
  const [own, [ofLeader]] = await Promise.all([read(chosen), read(witnesses)]);
  const explained = own.flatMap(({ pod, run, causes: [first] }): Explained | [] => {
    if (first) return { ...first, pod, run, witness: pod };
    const heard = ofLeader?.causes.find(({ peer }) => peer === pod);
    return ofLeader && heard ? { ...heard, pod, run, witness: ofLeader.pod } : [];
  });
  const unread = merged(inNameOrder(own.flatMap((log) => log.unread.map((each) => [log.pod, each] as const))));
  const advised = withLogAdvice(diagnosis, explained, via);
  const isWaiting = ({ pod }: ReadLog) =>
    lacksPeers(pods, diagnosis) && members.some((each) => each.pod === pod && responds(each));
  const quoted = errorFindings(own.filter((log) => !isWaiting(log) && addsSomething(log, diagnosis)));
  return { ...advised, findings: [...advised.findings, ...quoted, ...unread] };
}

/** A rule quotes its line already, and knows which parts of it are safe to show. */
function addsSomething({ run, excerpt, causes, unread }: ReadLog, { store }: DraftReport): boolean {
  if (unread.length > 0) return false;
  if (!excerpt) return run.exit !== undefined;
  if (causes.length === 0) return true;
  const isSevere = excerpt.level === 'error' || excerpt.level === 'fatal';
  const format = logFormats[store];
  return isSevere && !excerpt.lines.some(({ raw }) => format !== undefined && isQuotedByRule(raw, format));
}

async function readLog(
  pod: string,
  run: ContainerRun,
  { diagnosis, subject, around }: { diagnosis: DraftReport; subject: Subject; around: Surroundings },
): Promise<ReadLog> {
  const { session, snapshot, inspection } = subject;
  const { log, isPrevious, exit, isOfStore } = run;
  const query = { ...tail, container: log.container, previous: isPrevious };
  const { value, unread } = await optionalRead(
    'the log',
    session.api.log({ namespace: log.namespace, name: pod }, query),
  );
  const about = { pod, run, secrets: knownSecrets(snapshot.pods.get(pod), inspection), excerpt: undefined, causes: [] };
  if (!value) return { ...about, unread };
  // The limit cuts off the end, where the cause is, or the line that ends it.
  if (value.length >= tail.limitBytes)
    return { ...about, unread: [found('Remark', 'EvidenceUnread', 'Could not read the log. Its lines are too long.')] };
  const end = exit?.at ?? session.clock.now().wall;
  const logged = { log: new TextDecoder().decode(value), end, exitCode: exit?.code };
  const format = isOfStore ? logFormats[diagnosis.store] : undefined;
  const causes = format ? loggedCauses(pod, logged, format, around) : [];
  return { ...about, excerpt: excerptOf(logged), causes, unread: [] };
}
