/** The way to have dead members removed, which depends on how far the user has set up the operator. */
import { ranked } from '../../api/advice/ranking.ts';
import { step } from '../../api/advice/step.ts';
import type { Step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import { stores } from '../../api/stores.ts';
import type { Store } from '../../api/stores.ts';
import { storeWords } from '../io/repeated-flags.ts';
import type { StoreArguments } from '../io/repeated-flags.ts';
import { found, orNoStep } from './findings.ts';
import type { Subject } from './subject.ts';
import type { Diagnosis } from './report.ts';

/** A report on a RaftCluster says already what the operator waits for. */
export function checkDeadMembers(diagnosis: Diagnosis, { given, inspection }: Subject): Diagnosis {
  const { members, findings, staleness, unsupported } = diagnosis;
  const dead = members.filter(({ state }) => state === 'dead').map(({ name }) => name);
  const mustReturn = findings.some(({ steps }) => steps.some(({ command }) => command.kind === 'ReturnDeadPods'));
  // Only a leader can remove a member.
  if (dead.length === 0 || mustReturn || staleness || !members.some(({ role }) => role === 'leader')) return diagnosis;
  const next = removalStep(diagnosis, given, dead.length);
  if (!inspection && next.command.kind === 'ShowStatus') return diagnosis;
  const finding = orNoStep(
    found('Suggestion', 'DeadVoterPending', unsupported === undefined ? text`${next}` : '', ...dead),
    'The operator cannot remove the dead members of this setup.',
  );
  return { ...diagnosis, findings: ranked([...findings, finding]) };
}

function removalStep({ namespace, operation, store }: Diagnosis, given: StoreArguments, count: number): Step {
  const init = { kind: 'PrintManifest', namespace, store: storeWords(given) } as const;
  const them = count === 1 ? 'the dead member' : 'the dead members';
  const purpose = `To have ${them} removed`;
  if (!operation) return step(init, { lead: `${purpose}, install the operator and apply the output of` });
  const names = { namespace, raftCluster: operation.raftCluster };
  if (operation.isSuspended)
    return step({ kind: 'Resume', ...names }, { lead: `${purpose}, resume the operator with` });
  if (operation.mode === 'Automatic')
    return step({ kind: 'ShowStatus', ...names }, { lead: `To see when the operator removes ${them}, run` });
  const { hasMessagingPort }: Store = stores[store];
  // Such a store needs a user of its own first.
  if (hasMessagingPort === true) return step(init, { lead: `${purpose}, follow the steps from` });
  return step({ kind: 'LeaveObserveMode', ...names }, { lead: `${purpose}, leave Observe mode with` });
}
