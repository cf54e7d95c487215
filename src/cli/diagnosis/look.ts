import type { Finding } from '../../api/advice/finding.ts';
import { step } from '../../api/advice/step.ts';
import type { Step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import { setNameOf } from '../../membership/diagnose/pods/not-running.ts';
import { found } from './findings.ts';
import { responds } from './members.ts';
import type { OtherPod } from './members.ts';
import type { Diagnosis } from './report.ts';

/**
 * A step that is safe in any state: to look at a pod that does not run, or else at one whose member does not work. `among`
 * limits it to these pods or members.
 */
export function lookAtMember(diagnosis: Diagnosis, among?: readonly string[]): Finding | undefined {
  const { members, otherPods = [], namespace, certificates = [] } = diagnosis;
  // No log has more to say about an expired certificate.
  if (certificates.some(({ state }) => state === 'Expired')) return undefined;
  const podsOf = (some: Diagnosis['members']) =>
    some.flatMap(({ name, pod, podStatus }) => (pod === undefined ? [] : { name: pod, member: name, podStatus }));
  const candidates = [
    ...podsOf(members.filter((member) => member.replicaProblem !== undefined || !responds(member))),
    ...otherPods.map(({ name, podStatus }) => ({ name, member: name, podStatus })),
    ...podsOf(members.filter(({ state }) => state === 'responding')),
  ].filter(
    ({ name, member, podStatus }) =>
      podStatus !== 'scaled away' && (among?.some((each) => each === name || each === member) ?? true),
  );
  const pod = candidates.find(({ podStatus }) => podStatus !== 'Running') ?? candidates[0];
  return pod && found('Suggestion', 'CauseUnknown', text`${lookAt(pod, namespace)}`, pod.name);
}

function lookAt({ name, podStatus }: OtherPod, namespace: string): Step {
  if (podStatus === 'Running')
    return step({ kind: 'LookAtPod', namespace, pods: [name] }, { lead: `To see what ${name} reports, run` });
  if (podStatus === 'CrashLoopBackOff')
    return step({ kind: 'ShowPreviousLog', namespace, pods: [name] }, { lead: `To see why ${name} fails, run` });
  const wording = { lead: `To see why ${name} does not run, run` };
  return podStatus === 'missing'
    ? step({ kind: 'DescribeStatefulSet', namespace, statefulSet: setNameOf(name) }, wording)
    : step({ kind: 'DescribePod', namespace, pods: [name] }, wording);
}
