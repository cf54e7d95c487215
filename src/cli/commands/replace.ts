import type { Message } from '../../api/advice/message.ts';
import { text } from '../../api/advice/text.ts';
import { timeoutOf } from '../io/arguments.ts';
import type { StoreFlags, Targets } from '../io/arguments.ts';
import { verbatim } from '../io/layout.ts';
import { CommandError, messageOf, Refusal } from '../io/outcome.ts';
import type { Verdict } from '../io/outcome.ts';
import type { Line } from '../io/terminal.ts';
import { requireYes } from '../io/user.ts';
import type { Session } from '../kube/session.ts';
import { readBackup } from '../replace/run/kept-volumes.ts';
import type { Backup } from '../replace/run/kept-volumes.ts';
import { forUser, lossRefusal } from '../replace/plan/plan.ts';
import { currentRecords, errorFor, preparePod, requirePermissions } from '../replace/prepare.ts';
import type { PodPlan, Prepared } from '../replace/prepare.ts';
import { readRecords } from '../replace/record.ts';
import { Replacer } from '../replace/run/replacer.ts';
import type { ReplacerOptions } from '../replace/run/replacer.ts';
import { inOrder } from '../replace/request.ts';
import { inspectTarget, targetWords } from '../replace/read/target.ts';
import { firstPoll } from '../restart/first-poll.ts';
import { leasesOf } from '../restart/lease.ts';
import { Store } from '../restart/store.ts';

export interface ReplaceFlags extends StoreFlags {
  readonly pod: readonly string[];
  readonly yes?: true;
  readonly dryRun?: true;
  readonly acceptDataLoss?: true;
  readonly scriptJoins?: true;
  readonly startOver?: true;
  readonly wait?: boolean;
  readonly plan?: string;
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
    (error: unknown) =>
      ({ verdict: error instanceof Refusal ? 'findings' : 'unknown', message: run.reach(messageOf(error)) }) as const,
  );
  if (output) {
    terminal.printData({ ...report, verdict, message }, output);
    return verdict;
  }
  if (verdict === 'healthy') terminal.print([{ text: message, tone: verdict }]);
  else terminal.error(message);
  terminal.print(report.keptVolumes.flatMap(backupLines));
  return verdict;
}

async function planAndRun(run: Run, targets: Targets): Promise<string> {
  const { session, flags, report } = run;
  const { terminal, output, namespace } = session;
  const inspection = await inspectTarget(session, targets, flags);
  run.reach = (message) => forUser(message, { inspection });
  const request = { store: targetWords(targets, flags), pods: inOrder(flags.pod), scriptJoins: !!flags.scriptJoins };
  const store = new Store(session, inspection, inspection.given.named, undefined);
  const poll = await firstPoll(session, store, inspection.discovered.group[0].set.name);
  const leases = leasesOf(session, poll.snapshot);
  const stored = await readRecords(leases);
  const found = { session, store, poll, request, records: stored };
  const inputs = { ...found, records: await currentRecords(found, flags.startOver === true) };
  const plans = await Promise.all(request.pods.map(async (pod) => preparePod(pod, inputs)));
  report.plan = plans.map(({ pod, notes, losses, isForced }) => ({ pod, notes, losses, isForced }));

  // A pod that an earlier run holds has to be released or replaced, whatever refuses now.
  const mustGoOn = !flags.dryRun && plans.some(({ isHeld }) => isHeld);
  const [first] = plans;
  if (first?.objection && !mustGoOn) throw errorFor(first.pod, first.objection);
  if (flags.plan !== undefined && !plans.every(({ ids }) => ids.includes(flags.plan ?? '')))
    throw new Refusal('The state has changed. Run the preview again.');
  const losses = plans.flatMap((plan) => plan.losses);
  if (losses.length > 0 && !flags.acceptDataLoss && !mustGoOn) throw new Refusal(lossRefusal(losses));
  if (!output) terminal.print(plans.flatMap(planLines));
  await requirePermissions(
    inputs,
    plans.some(({ removesMember }) => removesMember),
  );
  if (flags.dryRun) {
    const states = await Promise.all(leases.map(async (lease) => lease.read()));
    if (states.some(({ isHeld }) => isHeld))
      throw new Refusal('Another restart or replacement is running, or was killed.');
    return 'Dry run: nothing was changed.';
  }
  const names = request.pods.join(', ');
  if (!flags.yes) requireYes(await session.prompt?.(`Replace ${names} in namespace ${namespace}? [y/N] `));

  const accepted = new Map(plans.map((plan) => [plan.pod, flags.acceptDataLoss ? plan : { ...plan, losses: [] }]));
  await runUnderLeases(run, { ...inputs, leases, accepted }, async () => {
    // Another run may have finished in the meantime, and its pods must not be replaced twice.
    if (JSON.stringify(await readRecords(leases)) !== JSON.stringify(stored))
      throw new Refusal('Another replacement ran after the plan was made. Nothing was changed.');
  });
  return flags.wait === false ? `Done. Replaced ${names}.` : `Done. Replaced, live and caught up: ${names}.`;
}

async function runUnderLeases(
  { session, flags, report, reach }: Run,
  options: Pick<ReplacerOptions, 'store' | 'leases' | 'request' | 'records' | 'accepted'>,
  check: () => Promise<void>,
): Promise<void> {
  const { terminal, output, api, namespace } = session;
  const log = (line: Message): void => (output ? terminal.note(reach(line)) : terminal.print([reach(line)]));
  const interrupted = session.interruption?.() ?? new AbortController().signal;
  const waits = flags.wait !== false;
  const replacer = new Replacer({ ...options, session, waits, timeout: timeoutOf(flags), interrupted, log });
  report.steps = replacer.steps;
  try {
    for (const lease of options.leases) await lease.acquire(interrupted);
    await check();
    await replacer.run().catch((error: unknown) => {
      terminal.note('The replacement is not finished. Run the same command again to continue it.');
      throw error;
    });
  } catch (error) {
    throw interrupted.aborted && error === interrupted.reason ? new CommandError('Interrupted.') : error;
  } finally {
    // A Lease that is not released expires, which makes the next run wait.
    if (!replacer.isInDoubt) await Promise.allSettled(options.leases.map(async (lease) => lease.release(false)));
    report.replaced = [...replacer.replaced];
    const backups = await Promise.allSettled(
      replacer.keptVolumes.map(async (each) => readBackup(api, namespace, each)),
    );
    report.keptVolumes = backups.flatMap((each) => (each.status === 'fulfilled' ? (each.value ?? []) : []));
  }
}

function planLines({ pod, notes, losses }: Prepared): readonly Line[] {
  return [`Plan for pod ${pod}:`, ...notes, ...losses.map((loss) => `May be lost: ${loss}`), ''];
}

function backupLines(backup: Backup<Message>): readonly Line[] {
  return [
    '',
    `The old data is on PersistentVolume ${backup.volume}. To get it back as PVC ${backup.pvc}, run:`,
    verbatim(text`  ${backup.claim}`),
    'To delete it, run:',
    verbatim(text`  ${backup.delete}`),
  ];
}
