/** Adds what the logs of failing containers show. No other code reads a log. */
import type { Finding } from '../../../api/advice/finding.ts';
import { evidence, text } from '../../../api/advice/text.ts';
import { isQuotedByRule } from '../../../stores/common/log.ts';
import type { Run } from '../../../stores/common/log.ts';
import { found, inNameOrder, merged } from '../findings.ts';
import { isHealthy } from '../report.ts';
import type { DraftReport } from '../report.ts';
import type { Subject } from '../subject.ts';
import { optionalRead } from '../unread.ts';
import { withLogAdvice } from './advice.ts';
import type { Explained } from './advice.ts';
import { isFailing, storeContainers, waitingPods } from './containers.ts';
import type { ContainerRun, StoreContainer } from './containers.ts';
import { errorFindings } from './errors.ts';
import type { PodLog } from './errors.ts';
import { entriesOf, excerptOf, linePatternOf } from './excerpt.ts';
import type { ExcerptLine } from './excerpt.ts';
import { knownSecrets } from './known-secrets.ts';
import { logFormats, loggedCauses, tail } from './logged-cause.ts';
import type { LoggedCause, Surroundings } from './logged-cause.ts';
import { fitToShow } from '../masking.ts';

/** Pods usually fail alike, so more logs would only take longer. */
const maxPods = 5;
/** So that one of them is a follower. */
const maxWorkingPods = 2;
const head = { limitBytes: 64 * 1024, timeout: tail.timeout };

interface ReadLog extends PodLog {
  readonly logged?: Run;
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
  const failing = pods.filter((each) => isFailing(each, diagnosis, subject));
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
  const waiting = waitingPods(pods, diagnosis, subject);
  const isWaiting = (pod: string) => waiting.includes(pod);
  const isWorking = (each: StoreContainer) =>
    isWaiting(each.name) ||
    (!failing.includes(each) && members.some(({ pod, state }) => pod === each.name && state === 'live'));
  const telling = own.filter((log) => !isWaiting(log.pod) && addsSomething(log, diagnosis));
  const usual = await readUsualLines(telling.some(mayBeHarmless) ? pods.filter(isWorking) : [], subject);
  const quoted = errorFindings(
    telling
      .map((log) => (mayBeHarmless(log) ? withExcerpt(log, diagnosis, usual) : log))
      .filter((log) => addsSomething(log, diagnosis)),
  );
  return { ...advised, findings: [...advised.findings, ...quoted, ...unread] };
}

/** An error that has ended its process matters, even if a peer has survived the same. */
function mayBeHarmless({ run, excerpt }: ReadLog): boolean {
  const isFinal = excerpt?.level === 'fatal' || excerpt?.level === 'last';
  return run.isOfStore && excerpt !== undefined && !(run.exit && isFinal);
}

/** Leaves out the `usual` lines. A lost peer is only a symptom, whose repeated line must not hide the error behind it. */
function withExcerpt(log: ReadLog, { store }: DraftReport, usual: ReadonlySet<string> = new Set()): ReadLog {
  const format = log.causes[0]?.cause === 'PeerUnreachable' ? logFormats[store] : undefined;
  const isNoise = ({ raw, words }: ExcerptLine) =>
    usual.has(linePatternOf(words)) || (format !== undefined && isQuotedByRule(raw, format));
  return { ...log, excerpt: log.logged && excerptOf(log.logged, isNoise) };
}

/** The patterns of what working pods log too: at their start, and now. A log that cannot be read hides no line. */
async function readUsualLines(working: readonly StoreContainer[], { session }: Subject): Promise<ReadonlySet<string>> {
  const reads = working.slice(0, maxWorkingPods).flatMap(({ name, run }) => {
    if (!run) return [];
    const { namespace, container } = run.log;
    return [head, tail].map(async (part) => {
      const { value } = await optionalRead(
        'the log',
        session.api.log({ namespace, name }, { ...part, container, previous: false }),
      );
      // Every server warns of missing peers while it starts, which does not make that harmless later.
      return entriesOf(new TextDecoder().decode(value)).filter(({ level }) => part === tail || level !== 'warning');
    });
  });
  return new Set((await Promise.all(reads)).flat().map(({ words }) => linePatternOf(words)));
}

/** A rule quotes its line already, and knows which parts of it are safe to show. */
function addsSomething({ run, excerpt, causes, unread }: ReadLog, { store }: DraftReport): boolean {
  if (unread.length > 0) return false;
  if (!excerpt) return run.exit !== undefined && causes.length === 0;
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
  const about = {
    pod,
    run,
    secrets: knownSecrets(snapshot.pods.get(pod), inspection),
    excerpt: undefined,
    isEmpty: false,
    causes: [],
  };
  if (!value) return { ...about, unread };
  // The limit cuts off the end, where the cause is, or the line that ends it.
  if (value.length >= tail.limitBytes)
    return { ...about, unread: [found('Remark', 'EvidenceUnread', 'Could not read the log. Its lines are too long.')] };
  const end = exit?.at ?? session.clock.now().wall;
  const logged = { log: new TextDecoder().decode(value), end, exitCode: exit?.code };
  const isEmpty = entriesOf(logged.log).length === 0;
  // The kubelet reports its own errors with status 200, and without a timestamp.
  if (isEmpty && /^[A-Za-z]/.test(logged.log)) {
    const cause = evidence('the kubelet', fitToShow(logged.log, about.secrets, 200));
    return { ...about, unread: [found('Remark', 'EvidenceUnread', text`Could not read the log: ${cause}.`)] };
  }
  const format = isOfStore ? logFormats[diagnosis.store] : undefined;
  const causes = format ? loggedCauses(pod, logged, format, around) : [];
  return withExcerpt({ ...about, logged, isEmpty, causes, unread: [] }, diagnosis);
}
