import type { Message } from '../../api/advice/message.ts';
import { text } from '../../api/advice/text.ts';
import { timeoutOf } from '../io/arguments.ts';
import type { StoreFlags, Targets } from '../io/arguments.ts';
import { verbatim } from '../io/layout.ts';
import { CommandError, messageOf, verdictOf } from '../io/outcome.ts';
import type { Verdict } from '../io/outcome.ts';
import type { Line } from '../io/terminal.ts';
import { requireYes } from '../io/user.ts';
import type { Session } from '../kube/session.ts';
import { requireSameBasis } from '../replace/plan/consent.ts';
import { forUser } from '../replace/plan/plan.ts';
import { prepare, refusalOf, requirePermissions } from '../replace/run/prepare.ts';
import type { PlanFlags, PodPlan, Preparation } from '../replace/run/prepare.ts';
import { inspectTarget, targetWords } from '../replace/read/target.ts';
import { inOrder } from '../replace/request.ts';
import { readBackups } from '../replace/run/kept-volumes.ts';
import type { Backup } from '../replace/run/kept-volumes.ts';
import { Replacer } from '../replace/run/replacer.ts';
import { requireFree } from '../operation/lease.ts';

export interface ReplaceFlags extends StoreFlags, PlanFlags {
  readonly pod: readonly string[];
  readonly yes?: true;
  readonly scriptJoins?: true;
  readonly wait?: boolean;
  /** Milliseconds. Zero means no limit. */
  readonly timeout?: number;
}

/** What `-o json` prints, with `verdict` and `message`. */
export interface ReplaceReport<Words = string> {
  plan: readonly PodPlan[];
  steps: Replacer['steps'];
  /** The pods that have a new volume. */
  replaced: readonly string[];
  keptVolumes: readonly Backup<Words>[];
}

interface Run {
  readonly session: Session;
  readonly flags: ReplaceFlags;
  readonly report: ReplaceReport<Message>;
  /** Completes the commands in a message. */
  reach: (message: Message) => Message;
}

export async function replace(session: Session, targets: Targets, flags: ReplaceFlags): Promise<Verdict> {
  const { terminal, output, prompt } = session;
  if (!flags.yes && !flags.dryRun && !prompt)
    throw new CommandError('There is no terminal to confirm the plan. Pass --yes, or --dry-run to see it.');
  const report: ReplaceReport<Message> = { plan: [], steps: [], replaced: [], keptVolumes: [] };
  const run: Run = { session, flags, report, reach: (message) => message };
  const { verdict, message } = await planAndRun(run, targets).then(
    (done) => ({ verdict: 'healthy', message: done }) as const,
    (error: unknown) => ({ verdict: verdictOf(error), message: run.reach(messageOf(error)) }) as const,
  );
  if (output) {
    terminal.printData({ ...report, verdict, message }, output);
    return verdict;
  }
  if (verdict === 'healthy') terminal.print([{ text: message, tone: verdict }]);
  else terminal.error(message);
  for (const backup of report.keptVolumes) {
    terminal.print(restoreLines(backup));
    if (verdict === 'healthy') terminal.print(deletionLines(backup, flags));
  }
  return verdict;
}

async function planAndRun(run: Run, targets: Targets): Promise<string> {
  const { session, flags, report } = run;
  const { terminal, output, namespace } = session;
  const inspection = await inspectTarget(session, targets, flags);
  run.reach = (message) => forUser(message, { inspection });
  const request = { store: targetWords(targets, flags), pods: inOrder(flags.pod), scriptJoins: !!flags.scriptJoins };
  const preparation = await prepare(session, inspection, request, flags);
  report.plan = preparation.plans.map(({ pod, notes, losses, isForced }) => ({ pod, notes, losses, isForced }));
  const refusal = refusalOf(preparation.plans, flags);
  if (refusal) throw refusal;
  if (!output) terminal.print(report.plan.flatMap(planLines));
  await requirePermissions(session, preparation);
  if (flags.dryRun) {
    await requireFree(preparation.leases);
    return 'Dry run: nothing was changed.';
  }
  const names = request.pods.join(', ');
  if (!flags.yes) requireYes(await session.prompt?.(`Replace ${names} in namespace ${namespace}? [y/N] `));
  await runUnderLeases(run, preparation);
  return flags.wait === false ? `Done. Replaced ${names}.` : `Done. Replaced, live and caught up: ${names}.`;
}

async function runUnderLeases({ session, flags, report, reach }: Run, preparation: Preparation): Promise<void> {
  const { terminal, output, api, namespace } = session;
  const { leases, plans, basis } = preparation;
  const interrupted = session.interruption?.() ?? new AbortController().signal;
  const replacer = new Replacer({
    ...preparation,
    session,
    consent: new Map(plans.map((plan) => [plan.pod, flags.acceptDataLoss ? plan : { ...plan, losses: [] }])),
    waits: flags.wait !== false,
    timeout: timeoutOf(flags),
    interrupted,
    log: (line) => (output ? terminal.note(reach(line)) : terminal.print([reach(line)])),
  });
  report.steps = replacer.steps;
  try {
    for (const lease of leases) await lease.acquire(interrupted);
    await requireSameBasis(api, leases, basis);
    await replacer.run().catch((error: unknown) => {
      terminal.note('The replacement is not finished. Run the same command again to continue it.');
      throw error;
    });
  } catch (error) {
    throw interrupted.aborted && error === interrupted.reason ? new CommandError('Interrupted.') : error;
  } finally {
    await replacer.release();
    report.replaced = [...replacer.replaced];
    report.keptVolumes = await readBackups(api, namespace, replacer.keptVolumes);
  }
}

function planLines({ pod, notes, losses }: PodPlan): readonly Line[] {
  return [`Plan for pod ${pod}:`, ...notes, ...losses.map((loss) => `May be lost: ${loss}`), ''];
}

function restoreLines({ volume, pvc, claim }: Backup<Message>): readonly Line[] {
  return [
    '',
    `The old data is on PersistentVolume ${volume}. To get it back as PVC ${pvc}, run:`,
    verbatim(text`  ${claim}`),
  ];
}

function deletionLines(backup: Backup<Message>, { wait }: ReplaceFlags): readonly Line[] {
  const lead =
    wait === false ? 'To delete it once the new member is live and has caught up, run:' : 'To delete it, run:';
  return [lead, verbatim(text`  ${backup.delete}`)];
}
