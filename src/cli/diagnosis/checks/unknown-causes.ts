/** Says so if nothing explains a pod's failure, and puts its log and a step that reads before any guess. */
import type { Finding } from '../../../api/advice/finding.ts';
import { hasCommand, nextStep, ranked } from '../../../api/advice/ranking.ts';
import { sentences } from '../../../api/advice/text.ts';
import { lacksPeers, reportsNoLeader, storeContainers } from '../logs/containers.ts';
import type { ReportFinding } from '../findings.ts';
import { responds } from '../members.ts';
import { cutOffPods, explanations, showsLostPeer } from '../network/cut-off.ts';
import { peersOf } from '../network/peers.ts';
import { whyItFails } from '../pod-failure.ts';
import type { DraftReport } from '../report.ts';
import type { Subject } from '../subject.ts';

/** These say that a pod is down, and not why. */
const crashes: ReadonlySet<string> = new Set(['PodDown', 'PodNotRunning', 'MayHaveLostDisk']);

/** They name some pods, and explain why the others have no leader. `PodIpsChanged` may need the logs as its evidence. */
const identityChanges: ReadonlySet<string> = new Set(['MemberRenamed', 'AddressChanged']);

/** Changes only the findings on logs, so it does nothing unless those were read. */
export function checkUnknownCauses(diagnosis: DraftReport, subject: Subject): DraftReport {
  const { snapshot, settings, session } = subject;
  const first = diagnosis.findings.find(({ source }) => source === 'Log');
  if (!first) return diagnosis;
  const containers = storeContainers(snapshot, settings);
  const runs = new Map(containers.map(({ name, run }) => [name, run]));
  const cutOff = cutOffPods(diagnosis, peersOf(diagnosis, snapshot).pods, session.clock.now().wall);
  const isLeftToQuorum = hasReadingStepOnQuorum(diagnosis);
  // Nothing says why these pods have lost their peers, so their own errors come before our guess.
  const guessed = new Set(
    diagnosis.findings
      .filter((each) => showsLostPeer(each) && each.steps.length > 0)
      .flatMap(({ subjects }) => subjects),
  );
  const leading = diagnosis.findings.filter(
    ({ source, subjects }) => source === 'Log' && subjects.some((pod) => guessed.has(pod)),
  );
  const others = diagnosis.findings.filter((finding) => !leading.includes(finding));
  const findings = others.flatMap((finding): ReportFinding | [] => {
    const [pod = ''] = finding.subjects;
    const run = runs.get(pod);
    if (finding.source !== 'Log' || !run) return finding;
    const explanation = explanationOf(finding, diagnosis);
    if (explanation === 'pod' && run.exit) return { ...finding, source: 'Container' };
    // Beside a known cause, a running pod logs only its effects, or what is old or harmless.
    const isNoise = !run.exit && (explanation === 'store' || finding.cause === 'NoErrorLogged');
    if (explanation !== undefined) return isNoise ? [] : finding;
    const isLeaderless = finding.cause === 'ErrorsLogged' && reportsNoLeader(pod, subject);
    if (!run.exit && (lacksPeers(containers, diagnosis) || !(isLeaderless || runsInVain(finding, diagnosis, cutOff))))
      return finding;
    const unknown = { ...finding, cause: 'CauseUnknown', state: sentences('The cause is unknown.', finding.state) };
    if (!isLeftToQuorum) return { ...unknown, source: 'Container', steps: [whyItFails(pod, run.log)] };
    // The screen must have room for the step on quorum, so only one log ranks before it.
    return finding === first ? { ...unknown, source: 'Container' } : unknown;
  });
  return {
    ...diagnosis,
    findings: ranked([...leading.map((each) => ({ ...each, source: 'Container' })), ...findings]),
  };
}

/** What has a known cause: the whole store, whose pods a probe may then kill, or each of these pods. */
function explanationOf({ subjects: pods }: Finding, diagnosis: DraftReport): 'store' | 'pod' | undefined {
  const known = explanations(diagnosis).filter(({ source, cause }) => !crashes.has(cause) && source !== 'StoreAlarm');
  const isOnStore = (finding: Finding) =>
    isOnQuorum(finding) &&
    (identityChanges.has(finding.cause) || finding.subjects.every((each) => diagnosis.statefulSets.includes(each)));
  if (known.some(isOnStore)) return 'store';
  const explained = new Set(known.flatMap(({ subjects }) => subjects));
  const memberIn = (pod: string) => diagnosis.members.find((member) => member.pod === pod)?.name ?? pod;
  return pods.every((pod) => explained.has(pod) || explained.has(memberIn(pod))) ? 'pod' : undefined;
}

/** Whether the log of a running pod is the best that is known of its failure. */
function runsInVain(log: Finding, { findings, members }: DraftReport, cutOff: ReadonlySet<string>): boolean {
  const [pod = ''] = log.subjects;
  const failsRequests = findings.some(({ source }) => source === 'StoreAlarm') && !members.some(responds);
  if (log.cause === 'ErrorsLogged') return cutOff.has(pod) || failsRequests;
  // A pod that has not responded since its start may wait for something, which a restart would not change.
  return cutOff.has(pod) && findings.some(({ cause, subjects }) => cause === 'PodSilent' && subjects.includes(pod));
}

/** Such a step shows a log too, and comes with warnings about the volumes. */
function hasReadingStepOnQuorum({ findings }: DraftReport): boolean {
  const { steps = [] } = nextStep(findings.filter(isOnQuorum)) ?? {};
  return steps.some(hasCommand) && steps.every(({ risk }) => risk === 'Reads');
}

function isOnQuorum({ source }: Finding): boolean {
  return source === 'QuorumLost' || source === 'QuorumUnknown';
}
