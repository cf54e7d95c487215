import type { Command } from 'commander';

import type { HandoverFlags } from './bypass/handover.ts';
import { changeEach, dryRunResult, selectRaftClusters } from './change/raft-clusters.ts';
import type { SelectedRaftCluster, SelectionFlags, WaitFlags } from './change/raft-clusters.ts';
import { bypassGuard } from './commands/bypass.ts';
import type { BypassFlags } from './commands/bypass.ts';
import { liftGuard, restoreGuard } from './commands/guard.ts';
import { reconcile } from './commands/reconcile.ts';
import { resume, suspend } from './commands/suspend.ts';
import { parseTimeout } from './io/arguments.ts';
import type { CommandOutcome } from './io/outcome.ts';
import type { Session } from './kube/session.ts';

/** Runs a command against the cluster, and keeps its verdict for the exit code. */
type Connected = (command: (session: Session) => Promise<CommandOutcome>) => Promise<void>;

type Flags = WaitFlags & HandoverFlags;
type ChangeHandler = (
  session: Session,
  clusters: readonly SelectedRaftCluster[],
  flags: Flags,
) => Promise<CommandOutcome>;

/** For an action whose dry run has nothing to report. */
function unlessDryRun(action: ChangeHandler): ChangeHandler {
  return async (session, clusters, flags) =>
    flags.dryRun ? changeEach(session, clusters, async () => dryRunResult()) : action(session, clusters, flags);
}

/** Adds the commands that change RaftClusters. */
export function addChangeCommands(program: Command, connected: Connected): void {
  const add = (parent: Command, name: string, description: string, action: ChangeHandler): Command =>
    parent
      .command(name)
      .description(description)
      .argument('[name...]', 'RaftClusters')
      .option('--all', 'Every RaftCluster of the namespace')
      .option('-A, --all-namespaces', 'With --all, those of every namespace')
      .option('--dry-run', 'Only print which RaftClusters would be changed')
      .action(async (names: string[], flags: SelectionFlags & Flags) =>
        connected(async (session) => action(session, await selectRaftClusters(session, names, flags), flags)),
      );
  const confirming = (command: Command): Command => command.option('-y, --yes', 'Accept the risks without a prompt');
  const waiting = (command: Command): Command =>
    command.option('--timeout <duration>', 'How long to wait for the operator, or 0 (default: 5m)', parseTimeout);

  confirming(add(program, 'suspend', 'Stop the operator from polling and changing a store', suspend));
  waiting(add(program, 'resume', 'Resume a suspended RaftCluster, and wait for its status', unlessDryRun(resume)));
  waiting(
    add(program, 'reconcile', 'Have the operator poll a store now, and wait for its status', unlessDryRun(reconcile)),
  );
  const guard = program.command('guard').description('Bypass, lift or restore the disruption guard');
  guard
    .command('bypass')
    .description('Hand the current rollout to Kubernetes, at the risk of quorum')
    .argument('<name>', 'RaftCluster')
    .option('--dry-run', 'Only print the rollouts and their risks')
    .option('-y, --yes', 'Accept the risks without a prompt')
    .option('--timeout <duration>', 'How long to wait for the operator, or 0 for no limit (default: 1m)', parseTimeout)
    .action(async (name: string, flags: BypassFlags) =>
      connected(async (session) => bypassGuard(session, await selectRaftClusters(session, [name], {}), flags)),
    );
  confirming(add(guard, 'lift', 'Turn the guard off until it is restored, at the risk of quorum', liftGuard));
  waiting(
    add(guard, 'restore', 'Enable a lifted guard again, and wait until it is active', unlessDryRun(restoreGuard)),
  );
}
