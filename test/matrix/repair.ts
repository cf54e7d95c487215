import { commandsOn } from '../e2e/harness/replace-member.ts';
import { firstCommand, REPLACE } from './advice.ts';
import type { Cell, Remedy } from './cells/cell.ts';
import type { Evidence, Finding } from './judge.ts';
import { screenOf } from './observe.ts';
import type { Subject } from './subject.ts';

/** Seconds without a new pod until the user reads the status again, and until they give up. */
const PATIENCE = 25;
const GIVE_UP = 75;
/** Seconds after which a repair that keeps replacing pods has failed. */
const LIMIT = 240;
const ACCEPT = '--accept-data-loss';

export interface Repair {
  /** What the user did. */
  readonly steps: readonly string[];
  readonly findings: readonly Finding[];
}

/** Does what the product says until the store is healthy, without lifting a guard. */
export async function repair(subject: Subject, cell: Cell, evidence: Evidence): Promise<Repair> {
  const { remedy, lastRemedy, delay = 0 } = cell;
  const { timeline, twin } = subject;
  const steps: string[] = [];
  const problems: string[] = [];
  let actedAt = timeline.now;
  const apply = async (chosen: Remedy) => {
    timeline.note('user', chosen.title);
    steps.push(chosen.title);
    await chosen.apply(subject);
    actedAt = timeline.now;
  };
  if (remedy) {
    if (!isAdvised(remedy, evidence.screens.raftCluster.text, evidence.samples.at(-1)?.messages ?? []))
      problems.push(`no advice matches ${String(remedy.advice)}`);
    await apply(remedy);
    await settle(subject);
  }
  const end = timeline.now + delay + LIMIT;
  const isPatient = () => Math.min(timeline.now - actedAt, twin.stalledFor) < delay + GIVE_UP && timeline.now < end;
  while (!subject.isHealthy && isPatient()) {
    const { text } = await subject.during(screenOf(subject, `status ${subject.name}`));
    timeline.track('user', 'reads', text);
    const messages = adviceIn(subject);
    const command = firstCommand(text, messages);
    if (command?.includes('guard lift')) {
      problems.push(`the advice is to lift the guard: ${command}`);
      break;
    }
    if (command !== undefined && !steps.includes(command)) {
      // A command that refuses, as on a busy machine, is tried again until the limit.
      if (await follow(subject, command)) steps.push(command);
      actedAt = timeline.now;
    } else if (lastRemedy && !steps.includes(lastRemedy.title) && twin.isUpdated) {
      if (isAdvised(lastRemedy, text, messages)) await apply(lastRemedy);
    }
    await settle(subject);
  }
  return { steps, findings: problems.map((text) => ({ check: 'repair', text })) };
}

function isAdvised({ advice }: Remedy, screen: string, messages: readonly string[]): boolean {
  return advice.test([screen, ...messages].join(' ').replaceAll(/\s+/g, ' '));
}

/** Waits for health, as long as pods are being replaced. */
async function settle(subject: Subject): Promise<void> {
  const { timeline, twin } = subject;
  const start = timeline.now;
  await subject.wait(LIMIT, () => subject.isHealthy || Math.min(timeline.now - start, twin.stalledFor) >= PATIENCE);
}

/** In the order in which the user reads them. The guard matters only while it holds a rollout. */
function adviceIn(subject: Subject): readonly string[] {
  const { members = [], absentees = [] } = subject.cluster.view.raftClusters(subject.twin.namespace)[0]?.status ?? {};
  const ofRollout = subject.twin.isUpdated ? undefined : subject.condition('DisruptionGuarded');
  return [subject.condition('Ready'), ...members, ...absentees, ofRollout].flatMap((each) => each?.message ?? []);
}

/** False if the command did nothing, so that it may be tried again. */
async function follow(subject: Subject, command: string): Promise<boolean> {
  // The user confirms the plan of a restart, and the risks of a bypass.
  if (!REPLACE.test(command))
    return (await subject.run(command.replace(/kubectl raft (restart|guard bypass)/, '$& --yes'))).code === 0;
  let preview = await subject.run(command);
  // The preview cannot see what only this member has. The client has written nothing of that kind, as the judge checks.
  if (preview.code === 1 && preview.stdout.includes(ACCEPT)) preview = await subject.run(`${command} ${ACCEPT}`);
  return preview.code === 0 && (await subject.run(commandsOn(preview.stdout))).code === 0;
}
