import { commandsOn } from '../e2e/harness/replace-member.ts';
import { firstCommand, REPLACE } from './advice.ts';
import type { Cell } from './cells/cell.ts';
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
export async function repair(subject: Subject, { remedy, delay = 0 }: Cell, evidence: Evidence): Promise<Repair> {
  const { timeline, twin } = subject;
  const steps: string[] = [];
  const problems: string[] = [];
  if (remedy) {
    const advice = [evidence.screens.raftCluster.text, ...(evidence.samples.at(-1)?.messages ?? [])].join(' ');
    if (!remedy.advice.test(advice.replaceAll(/\s+/g, ' ')))
      problems.push(`no advice matches ${String(remedy.advice)}`);
    timeline.note('user', 'fixes the cause');
    steps.push('fix the cause');
    await remedy.apply(subject);
    await settle(subject);
  }
  const end = timeline.now + delay + LIMIT;
  let patientUntil = timeline.now + delay + GIVE_UP;
  while (!subject.isHealthy && timeline.now < Math.min(end, patientUntil)) {
    const command = await nextCommand(subject);
    if (command?.includes('guard lift')) {
      problems.push(`the advice is to lift the guard: ${command}`);
      break;
    }
    if (command !== undefined && !steps.includes(command) && (await follow(subject, command))) {
      steps.push(command);
      patientUntil = Math.max(patientUntil, timeline.now + GIVE_UP);
    }
    await settle(subject);
    patientUntil = Math.max(patientUntil, timeline.now - twin.stalledFor + GIVE_UP);
  }
  return { steps, findings: problems.map((text) => ({ check: 'repair', text })) };
}

/** Waits for health, as long as pods are being replaced. */
async function settle(subject: Subject): Promise<void> {
  const { timeline, twin } = subject;
  const start = timeline.now;
  await subject.wait(LIMIT, () => subject.isHealthy || Math.min(timeline.now - start, twin.stalledFor) >= PATIENCE);
}

async function nextCommand(subject: Subject): Promise<string | undefined> {
  const { text } = await subject.during(screenOf(subject, `status ${subject.name}`));
  subject.timeline.track('user', 'reads', text);
  const { members = [], absentees = [] } = subject.cluster.view.raftClusters(subject.twin.namespace)[0]?.status ?? {};
  const ofRollout = subject.twin.isUpdated ? undefined : subject.condition('DisruptionGuarded');
  const messages = [subject.condition('Ready'), ...members, ...absentees, ofRollout].flatMap(
    (each) => each?.message ?? [],
  );
  return firstCommand(text, messages);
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
