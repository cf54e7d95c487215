import type { Message } from '../../api/advice/message.ts';
import { sentences, text } from '../../api/advice/text.ts';
import { explain } from '../../membership/diagnose/advice/explain.ts';
import type { RestartPlan } from '../../membership/plan/disruption/restart/restart.ts';
import { inspectNamed } from '../inspect/inspect.ts';
import { inTermsOfFlags, timeoutOf } from '../io/arguments.ts';
import type { StoreFlags, Targets } from '../io/arguments.ts';
import { CommandError, messageOf, RefusedError, verdictOf } from '../io/outcome.ts';
import type { CommandOutcome } from '../io/outcome.ts';
import { reaching, viaStatefulSets } from '../io/steps.ts';
import { table } from '../io/terminal.ts';
import { requireYes } from '../io/user.ts';
import type { Session } from '../kube/session.ts';
import type { Snapshot } from '../kube/snapshot.ts';
import { notesOf } from '../report/data.ts';
import { diagnoseStore } from '../diagnosis/checks/diagnose-store.ts';
import { firstPoll } from '../operation/first-poll.ts';
import { hookRefusal, hookWarnings } from '../operation/hooks.ts';
import { leasesOf, requireFree } from '../operation/lease.ts';
import { stalledChange } from '../operation/operator-facts.ts';
import { oldCredentialsRefusal } from '../restart/old-credentials.ts';
import { describeDone, prepareRestart, refusalFor } from '../restart/prepare.ts';
import { lostMember } from '../restart/rejoin.ts';
import { Restarter } from '../restart/restarter.ts';
import { selectPods } from '../restart/selection.ts';
import type { PodSelectionFlags } from '../restart/selection.ts';
import { StoreConnection } from '../operation/store.ts';
import { streamWarnings } from '../restart/streams.ts';

export interface RestartFlags extends StoreFlags, PodSelectionFlags {
  readonly yes?: true;
  readonly dryRun?: true;
  readonly startOver?: true;
  readonly allowPrestopHook?: true;
  readonly acceptDataLoss?: true;
  readonly dataDir?: string;
  /** Milliseconds. Zero means no limit. */
  readonly timeout?: number;
}

/** What `-o json` prints. */
interface Report {
  plan: readonly (RestartPlan['order'][number] & { readonly outdated: boolean })[];
  evicted: readonly string[];
  warnings?: readonly string[];
}

export async function restart(
  session: Session,
  { kind, names }: Targets,
  flags: RestartFlags,
): Promise<CommandOutcome> {
  const { terminal, output, prompt } = session;
  if (kind !== 'StatefulSet') throw new CommandError('restart needs a StatefulSet, such as sts/NAME.');
  if (!flags.yes && !flags.dryRun && !prompt)
    throw new CommandError('There is no terminal to confirm the plan. Pass --yes, or --dry-run to see it.');
  const report: Report = { plan: [], evicted: [] };
  const { verdict, message } = await planAndRun(session, names, flags, report).then(
    (done) => ({ verdict: 'healthy', message: done }) as const,
    (error: unknown) => {
      const evicted = report.evicted.length > 0 ? ` Evicted so far: ${report.evicted.join(', ')}.` : '';
      return {
        verdict: verdictOf(error),
        message: reaching(text`${messageOf(error)}${evicted}`, viaStatefulSets({ named: names, flags })),
      } as const;
    },
  );
  if (output) terminal.printData({ ...report, verdict, message }, output);
  else if (verdict === 'healthy') terminal.print([{ text: message, tone: verdict }]);
  else terminal.error(message);
  return verdict;
}

async function planAndRun(
  session: Session,
  named: readonly string[],
  flags: RestartFlags,
  report: Report,
): Promise<string> {
  const { terminal, output, clock } = session;
  const via = viaStatefulSets({ named, flags });
  const log = (line: Message): void =>
    output ? terminal.note(reaching(line, via)) : terminal.print([reaching(line, via)]);
  const warn = (warning: string): void => {
    report.warnings = [...(report.warnings ?? []), warning];
    log(warning);
  };
  terminal.progress('Querying pods...');
  const inspection = await inspectNamed(session, { named, flags });
  const found = await diagnoseStore(session, { inspection }, { isQuick: true });
  if (found.usesRaft === false)
    throw new RefusedError(sentences(...notesOf(found), 'It has no quorum to protect. Restart it with kubectl.'));
  const store = new StoreConnection(session, inspection, named, flags.dataDir);
  const first = await firstPoll(session, store, inspection.discovered.group[0].set.name);
  const leases = leasesOf(session, first.snapshot);
  const earlier = await Promise.all(leases.map(async (lease) => ({ set: lease.set.name, ...(await lease.read()) })));
  const unfinished = new Map(flags.startOver ? [] : earlier.map((each) => [each.set, each.unfinished]));
  const requested = selectPods(first.snapshot, named, flags, unfinished, clock.now().wall);
  const poll = await store.withData(first, requested.selected);
  const { selection, plan, warnings } = prepareRestart(requested, poll, flags.acceptDataLoss === true, clock.now());
  const { order, next } = plan;

  report.plan = order.map((each) => ({ ...each, outdated: isOutdated(each.pod, poll.snapshot) }));
  for (const note of requested.notes) warn(note);
  if (!output && order.length > 0) terminal.print(planTable(report.plan));
  if (next.kind === 'refused' && next.isAcceptable !== true) throw refusalFor(next, plan, poll.cluster);
  const endless = next.kind === 'waiting' && oldCredentialsRefusal(store.inspectionAt(poll));
  if (endless) throw endless;
  for (const each of warnings) warn(each);
  for (const each of streamWarnings(selection.selected, poll.cluster.context)) warn(each);
  const hooks = hookWarnings(selection.pods, inspection.discovered.group);
  for (const hook of hooks) warn(hook);
  const needsHookFlag = hooks.length > 0 && (flags.yes ?? flags.dryRun ?? false) && !flags.allowPrestopHook;
  if (next.kind === 'refused' || needsHookFlag) {
    const loss = next.kind === 'refused' && refusalFor(next, plan, poll.cluster).advice;
    throw new RefusedError(sentences(loss, needsHookFlag && hookRefusal));
  }

  if (flags.dryRun) {
    await requireFree(leases);
    if (next.kind === 'waiting') {
      const wait =
        lostMember(poll.cluster, selection)?.message ?? stalledChange(poll) ?? explain(next.message, poll.cluster);
      throw new RefusedError(text`The restart would wait first: ${inTermsOfFlags(wait)}`);
    }
    return order.length > 0 ? 'Dry run: nothing was changed.' : 'No pod needs a restart.';
  }
  if (order.length > 0 && !flags.yes) await confirm(session, named, hooks.length > 0);
  const timeout = timeoutOf(flags);
  const interrupted = session.interruption?.() ?? new AbortController().signal;
  const options = { session, store, leases, selection, timeout, interrupted, log };
  const restarter = new Restarter(options);
  report.evicted = restarter.evicted;
  await restarter.run().catch((error: unknown) => {
    terminal.note(`The restart is not finished. ${restarter.nextStep}`);
    throw error;
  });
  const hasRestarted = restarter.evicted.length > 0 || requested.notes.length > 0;
  return hasRestarted ? describeDone(selection) : 'No pod needs a restart.';
}

async function confirm({ prompt, namespace }: Session, named: readonly string[], hasHook: boolean): Promise<void> {
  const despite = hasHook ? ', despite the preStop hook' : '';
  const reply = await prompt?.(`Restart these pods of ${named.join(', ')} in namespace ${namespace}${despite}? [y/N] `);
  requireYes(reply);
}

function isOutdated(name: string, { sets, pods }: Snapshot): boolean {
  const pod = pods.get(name);
  return pod?.revision !== sets.get(pod?.ownerName ?? '')?.revision;
}

function planTable(plan: Report['plan']) {
  const rows = plan.map(({ pod, role, primary, outdated }, index) => [
    `${index + 1}`,
    pod,
    primary ? `${role}, primary` : role,
    outdated ? 'yes' : 'no',
  ]);
  return [...table([['STEP', 'POD', 'ROLE', 'OUTDATED'], ...rows]), ''];
}
