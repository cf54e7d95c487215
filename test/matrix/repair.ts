import type { ReplaceReport } from '../../src/cli/commands/replace.ts';
import type { ReportData } from '../../src/cli/report/data.ts';
import { shell } from '../e2e/plugin/shell.ts';
import { type Advice, firstAdvice, isOf } from '../twins/advice.ts';
import { statusMessages } from '../twins/raft-status.ts';
import type { Cell, Remedy } from './cells/cell.ts';
import type { Evidence, Finding } from './judge.ts';
import type { Subject } from './subject.ts';

/** Seconds without a new pod until the user reads the status again, and until they give up. */
const PATIENCE = 25;
const GIVE_UP = 75;
/** Seconds after which a repair that keeps replacing pods has failed. */
const LIMIT = 240;
/** The user confirms the risks of a bypass. */
const HABITS = { confirms: ['BypassGuard'] } as const;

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
    if (!isAdvised(remedy, [evidence.screens.raftCluster.text, ...(evidence.samples.at(-1)?.messages ?? [])]))
      problems.push(`no advice matches ${String(remedy.advice)}`);
    await apply(remedy);
    await settle(subject);
  }
  const end = timeline.now + delay + LIMIT;
  const isPatient = () => Math.min(timeline.now - actedAt, twin.stalledFor) < delay + GIVE_UP && timeline.now < end;
  while (!subject.isHealthy && isPatient()) {
    const findings = await read(subject);
    const advice = firstAdvice(
      findings.map((finding) => finding.steps),
      HABITS,
    );
    if (advice && isOf(['LiftGuard'], advice)) {
      problems.push(`the advice is to lift the guard: ${advice.line}`);
      break;
    }
    if (advice && !steps.includes(advice.line)) {
      // A command that refuses, as on a busy machine, is tried again until the limit.
      if (await follow(subject, advice)) steps.push(advice.line);
      actedAt = timeline.now;
    } else if (lastRemedy && !steps.includes(lastRemedy.title) && twin.isUpdated) {
      if (isAdvised(lastRemedy, statusMessages(subject.cluster, twin.namespace))) await apply(lastRemedy);
    }
    await settle(subject);
  }
  return { steps, findings: problems.map((text) => ({ check: 'repair', text })) };
}

function isAdvised({ advice }: Remedy, texts: readonly string[]): boolean {
  return advice.test(texts.join(' ').replaceAll(/\s+/g, ' '));
}

/** Waits for health, as long as pods are being replaced. */
async function settle(subject: Subject): Promise<void> {
  const { timeline, twin } = subject;
  const start = timeline.now;
  await subject.wait(LIMIT, () => subject.isHealthy || Math.min(timeline.now - start, twin.stalledFor) >= PATIENCE);
}

/** The plugin's next step, and then its other findings. The guard's matter only while it holds a rollout. */
async function read(subject: Subject): Promise<readonly NonNullable<ReportData['nextStep']>[]> {
  const line = `kubectl raft status ${subject.name} -n ${subject.twin.namespace} -o json`;
  const { stdout, stderr } = await subject.during(shell(line, subject.cluster.environment));
  // A plugin that fails, as on a busy machine, prints only its error.
  const { summary = stderr, nextStep, findings = [] } = JSON.parse(stdout || '{}') as Partial<ReportData>;
  subject.timeline.track(
    'user',
    'reads',
    [summary, ...(nextStep?.steps ?? []).map(({ message }) => message)].join(' '),
  );
  const others = findings.filter(({ source }) => source !== 'DisruptionGuard' || !subject.twin.isUpdated);
  return [...(nextStep ? [nextStep] : []), ...others];
}

/** False if the command did nothing, so that it may be tried again. */
export async function follow(subject: Subject, advice: Advice): Promise<boolean> {
  if (!isOf(['ReplaceMember'], advice)) return (await subject.run(advice.line)).code === 0;
  const { plan = [], replaced = [] } = await replace(subject, advice.line);
  if (replaced.length > 0 || plan.every(({ losses }) => losses.length === 0)) return replaced.length > 0;
  // The plan cannot see what only this member has. The client has written nothing of that kind, as the judge checks.
  const accepted = await replace(subject, `${advice.line} --accept-data-loss`);
  return (accepted.replaced ?? []).length > 0;
}

async function replace(subject: Subject, line: string): Promise<Partial<ReplaceReport>> {
  const { stdout } = await subject.run(`${line} --timeout=${GIVE_UP}s -o json`);
  return JSON.parse(stdout || '{}') as Partial<ReplaceReport>;
}
