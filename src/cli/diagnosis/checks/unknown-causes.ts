/** Says so if nothing explains a pod's failure, and puts its log and a step that reads before any guess. */
import type { Finding } from '../../../api/advice/finding.ts';
import { hasCommand, nextStep, ranked } from '../../../api/advice/ranking.ts';
import { sentences } from '../../../api/advice/text.ts';
import { storeContainers } from '../logs/containers.ts';
import type { ReportFinding } from '../findings.ts';
import { cutOffPods, explanations } from '../network/cut-off.ts';
import { peersOf } from '../network/peers.ts';
import { whyItFails } from '../pod-failure.ts';
import type { Diagnosis } from '../report.ts';
import type { Subject } from '../subject.ts';

/** These say that a pod is down, and not why. */
const crashes: ReadonlySet<string> = new Set(['PodDown', 'PodNotRunning', 'MayHaveLostDisk']);

/** Changes only the findings on logs, so it does nothing unless those were read. */
export function checkUnknownCauses(diagnosis: Diagnosis, { snapshot, settings, session }: Subject): Diagnosis {
  const first = diagnosis.findings.find(({ source }) => source === 'Log');
  if (!first) return diagnosis;
  const runs = new Map(storeContainers(snapshot, settings).map(({ name, run }) => [name, run]));
  const cutOff = cutOffPods(diagnosis, peersOf(diagnosis, snapshot).pods, session.clock.now().wall);
  const known = explanations(diagnosis).filter(({ cause }) => !crashes.has(cause));
  // A probe may kill the pods of a store that has lost its quorum for a known cause.
  const explainsAll = known.some((finding) => isOnQuorum(finding) && finding.subjects.length === 0);
  const isExplained = (pod: string) => {
    const member = diagnosis.members.find((each) => each.pod === pod)?.name;
    return known.some(({ subjects }: Finding) => subjects.some((each) => each === pod || each === member));
  };
  // Such a step comes with warnings about the volumes.
  const { steps: ofQuorum = [] } = nextStep(diagnosis.findings.filter(isOnQuorum)) ?? {};
  const isLeftToQuorum = ofQuorum.some(hasCommand) && ofQuorum.every(({ risk }) => risk === 'Reads');
  const judged = (finding: ReportFinding): ReportFinding => {
    const [pod = ''] = finding.subjects;
    const run = runs.get(pod);
    // A pod that has not responded since its start may wait for something, which a restart would not change.
    const isSilent = diagnosis.findings.some(({ cause, subjects }) => cause === 'PodSilent' && subjects.includes(pod));
    const failsAlone = run?.exit ? !explainsAll : cutOff.has(pod) && (finding.cause === 'ErrorsLogged' || isSilent);
    if (finding.source !== 'Log' || !run || !failsAlone) return finding;
    if (finding.subjects.every(isExplained)) return run.exit ? { ...finding, source: 'Container' } : finding;
    const state = sentences('The cause is unknown.', finding.state);
    // The screen must have room for that step, so only one log ranks before it.
    const source = isLeftToQuorum && finding !== first ? 'Log' : 'Container';
    return {
      ...finding,
      source,
      cause: 'CauseUnknown',
      state,
      steps: isLeftToQuorum ? [] : [whyItFails(pod, run.log)],
    };
  };
  // Beside a known cause, a running pod's old or harmless line is only noise.
  const isNoise = ({ cause, subjects }: Finding) =>
    cause === 'NoErrorLogged' && subjects.every((pod) => !runs.get(pod)?.exit && (explainsAll || isExplained(pod)));
  return { ...diagnosis, findings: ranked(diagnosis.findings.filter((each) => !isNoise(each)).map(judged)) };
}

function isOnQuorum({ source }: Finding): boolean {
  return source === 'QuorumLost' || source === 'QuorumUnknown';
}
