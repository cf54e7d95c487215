/** Applies the operator's definition of Healthy to a status and the pods that exist now, so also to an older operator's. */
import type { Finding } from '../../api/advice/finding.ts';
import type { RaftClusterStatus } from '../../api/status.ts';
import { counted, someOf } from '../../api/text.ts';
import { isStarting } from '../../membership/assess/non-members.ts';
import { isJoining, isWhole, standingsOf } from '../../membership/assess/standings.ts';
import type { PodStanding, Standings } from '../../membership/assess/standings.ts';
import { describeJoining, joinAdvice } from '../../membership/diagnose/conditions/joining.ts';
import { podName } from '../../membership/model/observation.ts';
import type { Settings } from '../../membership/model/settings.ts';
import type { Snapshot } from '../kube/snapshot.ts';
import { readTimeOf } from '../kube/snapshot.ts';
import { found, merged } from './findings.ts';
import type { ReportFinding } from './findings.ts';
import { conditionOf } from './report.ts';

export interface StandingReport {
  /** The pods that are meant to stay outside the cluster. */
  readonly outsiders: ReadonlySet<string>;
  /** Headlines for what the table of members does not show. */
  readonly faults: readonly string[];
  readonly findings: readonly ReportFinding[];
  /** Why the store is not Healthy, in case no other headline says so. Undefined if it is. */
  readonly shortfall: string | undefined;
}

export function standingReport(status: RaftClusterStatus, snapshot: Snapshot, settings: Settings): StandingReport {
  const { members = [], absentees = [], leader } = status;
  const now = { wall: readTimeOf(snapshot) };
  const seen = { facts: snapshot, settings, raft: { newest: new Map() }, now };
  const standings = standingsOf({ members, absentees }, seen);
  const podsIn = (standing: PodStanding) => [...standings.pods].flatMap(([pod, own]) => (own === standing ? pod : []));
  const outsiders = podsIn('Outside');
  // One query cannot wait for a deadline. A StatefulSet creates a pod within moments, and a live learner has caught up.
  const stuck = [
    ['Uncreated', 'not created', podsIn('Uncreated')],
    ['Unpromoted', 'not promoted', podsIn('Unpromoted').filter((pod) => !isStarting(pod, seen))],
  ] as const;
  const shown = leader === undefined ? [] : stuck;
  const findings = shown.flatMap(([standing, , pods]) =>
    pods
      .filter(
        (pod) => !status.findings?.some(({ source, subjects }) => source === 'Membership' && subjects?.includes(pod)),
      )
      .map((pod) => {
        const member = members.find(({ statefulSet = '', ordinal = -1 }) => podName(statefulSet, ordinal) === pod)?.id;
        const { cause, message } = joinAdvice({ pod, standing, member }, settings);
        return [pod, found('Membership', cause, message, pod)] as const;
      }),
  );
  return {
    outsiders: new Set(outsiders),
    faults: shown.flatMap(([, what, pods]) => describePods(what, pods)),
    findings: [...merged(findings), ...outsiderRemarks(outsiders)],
    shortfall: shortfallOf(standings, status),
  };
}

function shortfallOf(standings: Standings, status: RaftClusterStatus): string | undefined {
  const { reason = 'unknown' } = conditionOf(status, 'Ready') ?? {};
  const joining = [...standings.pods].flatMap(([pod, standing]) => (isJoining(standing) ? pod : []));
  if (joining.length > 0) return describeJoining(joining);
  if (reason !== 'Healthy') return `Not Healthy (${reason}).`;
  if (!isWhole(standings)) return 'The members do not match the desired pods.';
  return status.waits?.[0] && `Unfinished work: ${status.waits[0].kind}.`;
}

function outsiderRemarks(pods: readonly string[]): readonly Finding[] {
  const message = `${someOf(pods)} ${pods.length === 1 ? 'is' : 'are'} not configured to join the cluster.`;
  return pods.length > 0 ? [found('Remark', 'PodStaysOutside', message, ...pods)] : [];
}

/** `2 pods sealed: a, b.` Empty without pods. */
export function describePods(what: string, pods: readonly string[]): readonly string[] {
  const names = pods.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true })).join(', ');
  return pods.length > 0 ? [`${counted(pods.length, 'pod')} ${what}: ${names}.`] : [];
}
