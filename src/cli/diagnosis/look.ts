import type { Finding } from '../../api/advice/finding.ts';
import { text } from '../../api/advice/text.ts';
import { lookAt } from '../../membership/diagnose/pods/looks.ts';
import type { PodStartState } from '../../membership/diagnose/pods/looks.ts';
import { found } from './findings.ts';
import { responds } from './members.ts';
import type { DraftReport } from './report.ts';

/**
 * A step that is safe in any state: to look at a pod that does not run, or else at one whose member does not work. `among`
 * limits it to these pods or members.
 */
export function lookAtMember(diagnosis: DraftReport, among?: readonly string[]): Finding | undefined {
  const { members, otherPods = [], namespace, certificates = [] } = diagnosis;
  // No log has more to say about an expired certificate.
  if (certificates.some(({ state }) => state === 'Expired')) return undefined;
  const podsOf = (some: DraftReport['members']) =>
    some.flatMap(({ name, pod, podStatus }) => (pod === undefined ? [] : { name: pod, member: name, podStatus }));
  const candidates = [
    ...podsOf(members.filter((member) => member.replicaProblem !== undefined || !responds(member))),
    ...otherPods.map(({ name, podStatus }) => ({ name, member: name, podStatus })),
    ...podsOf(members.filter(({ state }) => state === 'responding')),
  ].filter(
    ({ name, member, podStatus }) =>
      !['scaled away', '-'].includes(podStatus) && (among?.some((each) => each === name || each === member) ?? true),
  );
  const pod = candidates.find(({ podStatus }) => podStatus !== 'Running') ?? candidates[0];
  if (!pod) return undefined;
  const look = lookAt(pod.name, podStates[pod.podStatus] ?? 'unstarted', namespace);
  return found('Suggestion', 'CauseUnknown', text`${look}`, pod.name);
}

/** By the pod's status. For any other, its events say more than its log. */
const podStates: Readonly<Record<string, PodStartState>> = {
  missing: 'missing',
  Running: 'started',
  CrashLoopBackOff: 'started',
  Error: 'started',
};
