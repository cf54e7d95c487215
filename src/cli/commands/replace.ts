import type { Message } from '../../api/advice/message.ts';
import { sentences } from '../../api/advice/text.ts';
import { timeoutOf } from '../io/arguments.ts';
import type { StoreFlags, Targets } from '../io/arguments.ts';
import { CommandError, messageOf, RefusedError, verdictOf } from '../io/outcome.ts';
import type { CommandOutcome } from '../io/outcome.ts';
import type { Line } from '../io/terminal.ts';
import { requireYes } from '../io/user.ts';
import type { Session } from '../kube/session.ts';
import type { Aborted } from '../replace/end/abort.ts';
import { requireSameBasis } from '../replace/plan/consent.ts';
import { forUser } from '../replace/plan/plan.ts';
import { checkQuotas } from '../replace/plan/quotas.ts';
import { missingFlags, neededPods, prepare, replacementRefusalOf, requirePermissions } from '../replace/run/prepare.ts';
import type { PlanFlags, PodPlan, Preparation } from '../replace/run/prepare.ts';
import { inspectTarget, targetWords } from '../replace/read/target.ts';
import { inOrder } from '../replace/request.ts';
import type { NeededFlag, Request } from '../replace/request.ts';
import { abort, releaseLeases } from '../replace/end/abort.ts';
import { backupOf, readOldVolumes, StorageReused } from '../replace/end/kept-volumes.ts';
import type { Backup, OldVolume } from '../replace/end/kept-volumes.ts';
import { oldVolumeLines } from '../replace/end/last-lines.ts';
import { describeSuperseded } from '../replace/run/superseded.ts';
import { sendDryRuns } from '../replace/plan/dry-runs.ts';
import { Replacer } from '../replace/run/replacer.ts';
import { requireFree } from '../operation/lease.ts';
import { replaceAbort } from './replace-abort.ts';

export interface ReplaceFlags extends StoreFlags, PlanFlags {
  readonly pod: readonly string[];
  readonly yes?: true;
  readonly scriptJoins?: true;
  readonly othersHaveData?: true;
  readonly volumeFits?: true;
  readonly backup?: boolean;
  readonly abort?: true;
  readonly wait?: boolean;
  /** Milliseconds. Zero means no limit. */
  readonly timeout?: number;
}

/** What `-o json` prints, with `verdict` and `message`. */
export interface ReplaceReport<Words = string> {
  plan: readonly PlanEntry<Words>[];
  steps: Replacer['steps'];
  /** The pods that have a new volume. */
  replaced: readonly string[];
  keptVolumes: readonly Backup<Words>[];
}

interface PlanEntry<Words> {
  readonly pod: string;
  readonly notes: readonly Words[];
  /** The data that may be lost, and why an old volume cannot be kept. */
  readonly losses: readonly string[];
  readonly isForced: boolean;
  readonly missingFlags: readonly NeededFlag[];
}

interface Run {
  readonly session: Session;
  readonly flags: ReplaceFlags;
  readonly report: ReplaceReport<Message>;
  /** Completes the commands in a message. */
  reach: (message: Message) => Message;
  oldVolumes: readonly OldVolume[];
  hasCaughtUp: boolean;
}

export async function replace(session: Session, targets: Targets, flags: ReplaceFlags): Promise<CommandOutcome> {
  const { terminal, output, prompt } = session;
  if (flags.abort && flags.dryRun) throw new CommandError('--abort has no dry run.');
  if (flags.abort) return replaceAbort(session, requestOf(targets, flags));
  if (!flags.yes && !flags.dryRun && !prompt)
    throw new CommandError('There is no terminal to confirm the plan. Pass --yes, or --dry-run to see it.');
  const report: ReplaceReport<Message> = { plan: [], steps: [], replaced: [], keptVolumes: [] };
  const run: Run = { session, flags, report, reach: (message) => message, oldVolumes: [], hasCaughtUp: false };
  const { verdict, message } = await planAndRun(run, targets).then(
    (done) => ({ verdict: 'healthy', message: done }) as const,
    (error: unknown) => ({ verdict: verdictOf(error), message: run.reach(messageOf(error)) }) as const,
  );
  const kept = run.oldVolumes.map((old) => ({ old, backup: backupOf(old, session.namespace, run.hasCaughtUp) }));
  report.keptVolumes = kept.flatMap(({ backup }) => backup ?? []);
  if (output) {
    terminal.printData({ ...report, verdict, message }, output);
    return verdict;
  }
  if (verdict === 'healthy') terminal.print([{ text: message, tone: verdict }]);
  else terminal.error(message);
  for (const { old, backup } of kept) terminal.print(oldVolumeLines(old, backup, session.isWide));
  return verdict;
}

function requestOf(targets: Targets, flags: ReplaceFlags): Request {
  return {
    store: targetWords(targets, flags),
    pods: inOrder(flags.pod),
    scriptJoins: !!flags.scriptJoins,
    volumeFits: !!flags.volumeFits,
    othersHaveData: !!flags.othersHaveData,
    noBackup: flags.backup === false,
  };
}

async function planAndRun(run: Run, targets: Targets): Promise<string> {
  const { session, flags, report } = run;
  const { terminal, output, namespace } = session;
  const inspection = await inspectTarget(session, targets, flags);
  run.reach = (message) => forUser(message, { inspection });
  const request = requestOf(targets, flags);
  const preparation = await prepare(session, inspection, request, flags);
  let { plans } = preparation;
  report.plan = plans.map((plan) => entryOf(plan, flags));
  const refusal = replacementRefusalOf(plans, flags);
  if (refusal) throw refusal;
  try {
    await requirePermissions(session, preparation);
    plans = await checkWrites(session, plans);
    report.plan = plans.map((plan) => entryOf(plan, flags));
  } finally {
    if (!output) terminal.print(plans.flatMap((plan) => planLines(plan, flags)));
  }
  if (flags.dryRun) {
    await requireFree(preparation.leases);
    return endDryRun(plans, flags);
  }
  const names = request.pods.join(', ');
  if (!flags.yes) requireYes(await session.prompt?.(`Replace ${names} in namespace ${namespace}? [y/N] `));
  await giveBack(session, neededPods(preparation));
  return runUnderLeases(run, preparation);
}

/** Adds what could not be checked. A run that follows an unfinished one starts anyway, because it may have to release the pod. */
async function checkWrites({ api, namespace }: Session, plans: readonly PodPlan[]): Promise<readonly PodPlan[]> {
  if (plans.some(({ subject }) => subject?.isHeld === true)) return plans;
  const pvcs = plans.flatMap(({ subject }) => subject?.volumes.data ?? []);
  const quotaGaps = await checkQuotas(api, namespace, pvcs);
  const checked: PodPlan[] = [];
  for (const plan of plans) {
    const gaps = plan.subject ? [...(await sendDryRuns(api, plan.subject)), ...quotaGaps] : [];
    checked.push({ ...plan, notes: [...plan.notes, ...gaps] });
  }
  return checked;
}

/** Has the exit status with which the real run would be refused, so that a script can use it as a gate. */
function endDryRun(plans: readonly PodPlan[], flags: ReplaceFlags): string {
  const done = 'Dry run: nothing was changed.';
  const missing = new Set(plans.flatMap((plan) => missingFlags(plan, flags)).map(({ flag }) => flag));
  if (missing.size === 0) return done;
  const message = `${done} The real run needs ${[...missing].join(' and ')}.`;
  throw plans.some(({ waivers }) => waivers.length > 0) ? new CommandError(message) : new RefusedError(message);
}

/** Does not wait for the Lease of a killed run. Throws `RefusedError` unless there are no such pods. */
async function giveBack(session: Session, pods: readonly string[]): Promise<void> {
  const results: Aborted[] = [];
  for (const pod of pods) results.push(await abort(session, pod));
  await releaseLeases(session, results);
  const notes = results.flatMap((result) => result.notes);
  if (notes.length > 0) throw new RefusedError(sentences('The store has no verified leader.', ...notes));
}

async function runUnderLeases(run: Run, preparation: Preparation): Promise<string> {
  const { session, flags, report, reach } = run;
  const { terminal, output, api } = session;
  const { leases, plans, basis } = preparation;
  const interrupted = session.interruption?.() ?? new AbortController().signal;
  const replacer = new Replacer({
    ...preparation,
    session,
    consent: new Map(
      plans.map((plan) => [plan.pod, flags.acceptDataLoss ? plan : { ...plan, losses: [], unkept: [] }]),
    ),
    waits: flags.wait !== false,
    timeout: timeoutOf(flags),
    interrupted,
    log: (line) => (output ? terminal.note(reach(line)) : terminal.print([reach(line)])),
  });
  report.steps = replacer.steps;
  try {
    for (const lease of leases) await lease.acquire(interrupted);
    await requireSameBasis(api, leases, basis);
    const end = await replacer.run().catch((error: unknown) => {
      if (!(error instanceof StorageReused))
        terminal.note('The replacement is not finished. Run the same command again to continue it, or add --abort.');
      throw error;
    });
    if (end === 'superseded') return await describeSuperseded(session, preparation);
    const names = preparation.request.pods.join(', ');
    run.hasCaughtUp = flags.wait !== false;
    return run.hasCaughtUp ? `Done. Replaced, live and caught up: ${names}.` : `Done. Replaced ${names}.`;
  } catch (error) {
    throw interrupted.aborted && error === interrupted.reason ? new CommandError('Interrupted.') : error;
  } finally {
    await replacer.release();
    report.replaced = [...replacer.replaced];
    run.oldVolumes = await readOldVolumes(api, replacer.recordsOfReplaced);
  }
}

function entryOf(plan: PodPlan, flags: ReplaceFlags): PlanEntry<Message> {
  const { pod, notes, losses, unkept, isForced } = plan;
  return { pod, notes, losses: [...losses, ...unkept], isForced, missingFlags: missingFlags(plan, flags) };
}

function planLines(plan: PodPlan, flags: ReplaceFlags): readonly Line[] {
  const missing = missingFlags(plan, flags);
  const isAccepted = (risk: string) => missing.every(({ reason }) => reason !== risk);
  return [
    `Plan for pod ${plan.pod}:`,
    ...plan.notes,
    ...plan.unkept.filter(isAccepted).map((cause) => `No backup: ${cause}`),
    ...plan.losses.filter(isAccepted).map((loss) => `May be lost: ${loss}`),
    ...missing.map(({ flag, reason }) => `Needs ${flag}: ${reason}`),
    '',
  ];
}
