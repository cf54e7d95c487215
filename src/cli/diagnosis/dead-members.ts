/** The way to have dead members removed, which depends on how far the user has set up the operator. */
import { ranked } from '../../api/advice/ranking.ts';
import { step } from '../../api/advice/step.ts';
import type { Step } from '../../api/advice/step.ts';
import { sentences } from '../../api/advice/text.ts';
import { stores } from '../../api/stores.ts';
import type { Store } from '../../api/stores.ts';
import { unheardOutsiders } from '../../membership/diagnose/pods/outside.ts';
import { storeWords } from '../io/repeated-flags.ts';
import { found, orNoStep } from './findings.ts';
import type { DraftReport } from './report.ts';
import type { Subject } from './subject.ts';

/** A report on a RaftCluster says already what the operator waits for. */
export function checkDeadMembers(diagnosis: DraftReport, subject: Subject): DraftReport {
  const { members, findings, staleness, unsupported } = diagnosis;
  const { inspection, cluster } = subject;
  const listed = cluster?.spec.decommission ?? [];
  // The RaftCluster may know a StatefulSet that this query does not name.
  const isDesired = (id: string) => cluster?.status.members?.some((row) => row.id === id && row.reason === 'InRange');
  const unheard = new Set(inspection && unheardOutsiders(inspection.context).filter((id) => !isDesired(id)));
  const gone = members.filter(({ id, name, podStatus, state }) => {
    const isListed = listed.includes(id) || listed.includes(name);
    return state === 'dead' || (podStatus === '-' && state === 'unknown' && (isListed || unheard.has(id)));
  });
  const mustReturn = findings.some(({ steps }) => steps.some(({ command }) => command.kind === 'ReturnDeadPods'));
  // Only a leader can remove a member.
  if (gone.length === 0 || mustReturn || staleness || !members.some(({ role }) => role === 'leader')) return diagnosis;
  const unlisted = gone.filter(
    ({ id, name, state }) => state !== 'dead' && ![id, name].some((each) => listed.includes(each)),
  );
  const steps =
    unlisted.length > 0
      ? decommissionSteps(diagnosis, subject, [...listed, ...unlisted.map(({ id }) => id)])
      : removalSteps(diagnosis, subject, gone.length);
  if (!inspection && steps[0]?.command.kind === 'ShowStatus') return diagnosis;
  const message = unsupported === undefined ? sentences(...steps) : '';
  const finding = orNoStep(
    found('Suggestion', 'DeadVoterPending', message, ...gone.map(({ name }) => name)),
    'The operator cannot remove the dead members of this setup.',
  );
  // The step replaces the remark that there is none.
  const others = findings.map((each) =>
    finding.steps.length > 0 &&
    each.subjects.some((name) => finding.subjects.includes(name)) &&
    each.cause === 'MemberNotLive'
      ? { ...each, noStep: undefined }
      : each,
  );
  return { ...diagnosis, findings: ranked([...others, finding]) };
}

function removalSteps(diagnosis: DraftReport, subject: Subject, count: number): readonly Step[] {
  const { namespace, name, operation } = diagnosis;
  const them = count === 1 ? 'the dead member' : 'the dead members';
  const purpose = `To have ${them} removed`;
  const names = { namespace, raftCluster: operation?.raftCluster ?? name };
  const leaveObserve = { kind: 'LeaveObserveMode', ...names } as const;
  if (!operation) {
    const { command, lead } = installation(diagnosis, subject);
    const then = step(leaveObserve, { lead: 'That RaftCluster only observes, so then run', isSequel: true });
    return [step(command, { lead: `${purpose}, ${lead}` }), ...(needsUser(diagnosis) ? [] : [then])];
  }
  if (operation.isSuspended)
    return [step({ kind: 'Resume', ...names }, { lead: `${purpose}, resume the operator with` })];
  if (operation.mode === 'Automatic')
    return [step({ kind: 'ShowStatus', ...names }, { lead: `To see when the operator removes ${them}, run` })];
  return needsUser(diagnosis)
    ? [step(installation(diagnosis, subject).command, { lead: `${purpose}, follow the steps from` })]
    : [step(leaveObserve, { lead: `${purpose}, leave Observe mode with` })];
}

/** Kubernetes cannot show that a member without a StatefulSet is gone. The next screen has the steps that remain. */
function decommissionSteps(diagnosis: DraftReport, subject: Subject, values: string[]): readonly Step[] {
  const { namespace, name, operation } = diagnosis;
  const condition = 'If the members without a pod are permanently gone';
  const patch = { kind: 'Decommission', namespace, raftCluster: operation?.raftCluster ?? name, values } as const;
  if (operation) return [step(patch, { condition, lead: 'decommission them with' })];
  const { command, lead } = installation(diagnosis, subject);
  return [step(command, { condition, lead }), step(patch, { lead: 'Then decommission them with', isSequel: true })];
}

function installation(diagnosis: DraftReport, { given }: Subject) {
  const command = { kind: 'PrintManifest', namespace: diagnosis.namespace, store: storeWords(given) } as const;
  const use = needsUser(diagnosis) ? 'follow the steps from' : 'apply the output of';
  return { command, lead: `install the operator and ${use}` };
}

/** The operator needs a user of its own in such a store before it can leave Observe mode. */
function needsUser({ store }: DraftReport): boolean {
  const { hasMessagingPort }: Store = stores[store];
  return hasMessagingPort === true;
}
