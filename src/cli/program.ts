import { Command, CommanderError } from 'commander';

import manifest from '../../package.json' with { type: 'json' };
import { storeTypes } from '../api/stores.ts';
import { readKubeconfigs } from '../kube/config/files.ts';
import { kubeconfigFiles } from '../kube/config/select.ts';
import {
  clientTlsModes,
  parseChoice,
  parseCount,
  parseName,
  parsePod,
  parsePods,
  parseSecret,
  parseTargets,
  parseTimeout,
  resolveSwitches,
  splitShortFlags,
} from './io/arguments.ts';
import { addChangeCommands } from './change-commands.ts';
import { check } from './commands/check.ts';
import type { CheckFlags } from './commands/check.ts';
import { complete, completionScript, shells } from './commands/completion.ts';
import { explain } from './commands/explain.ts';
import { init } from './commands/init.ts';
import type { InitFlags } from './commands/init.ts';
import { replace } from './commands/replace.ts';
import type { ReplaceFlags } from './commands/replace.ts';
import { restart } from './commands/restart.ts';
import type { RestartFlags } from './commands/restart.ts';
import { scan } from './commands/scan.ts';
import type { ScanFlags } from './commands/scan.ts';
import { status } from './commands/status.ts';
import type { StatusFlags } from './commands/status.ts';
import { statusOfAll } from './commands/status-all.ts';
import { version } from './commands/version.ts';
import { verbatim } from './io/layout.ts';
import { CommandError, exitCodes, messageOf } from './io/outcome.ts';
import type { CommandOutcome } from './io/outcome.ts';
import { clusterFlags } from './io/repeated-flags.ts';
import { addConnectionFlags, completeBooleanFlags } from './kube/connection-flags.ts';
import { formatOf, openSession, outputs } from './kube/session.ts';
import type { GlobalFlags, Host, Session } from './kube/session.ts';

const epilogue = `
Examples:
  kubectl raft scan -A
  kubectl raft status sts/etcd
  kubectl raft status sts/etcd --replicas=3
  kubectl raft init sts/etcd | kubectl apply -f -
  kubectl raft restart sts/etcd --outdated
  kubectl raft replace sts/etcd --pod=etcd-1

The connection flags of \`kubectl options\`, such as --as and --token, also apply.

Exit status: 0 healthy, 1 findings, 2 unknown or an error.`;

/** Runs one command line and returns its exit code. Never throws. */
export async function run(args: readonly string[], host: Host): Promise<number> {
  let verdict: CommandOutcome = 'healthy';
  const program = programOf(host, (result) => (verdict = result));
  if (args[0] === '__complete') {
    const lines = await complete(program, args.slice(1), (flags) => {
      program.parseOptions([...completeBooleanFlags(splitShortFlags(flags))]);
      const connect = async (): Promise<Session> => openSession(program.opts<GlobalFlags>(), host);
      return { connect, kubeconfig: () => readKubeconfigs(kubeconfigFiles(program.opts(), host.env)) };
    });
    host.terminal.print(lines.map(verbatim));
    return 0;
  }

  try {
    const words = resolveSwitches(splitShortFlags(args), new Set(switchesOf(program)));
    await program.parseAsync(completeBooleanFlags(words), { from: 'user' });
    return exitCodes[verdict];
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : exitCodes.unknown;
    host.terminal.error(messageOf(error));
    return exitCodes.unknown;
  }
}

/** Every command and flag. docs/reference/plugin.md is generated from these. A command passes its verdict to `conclude`. */
export function programOf(host: Host, conclude: (verdict: CommandOutcome) => void): Command {
  const program = addConnectionFlags(createProgram(host));
  program.hook('preAction', () => host.terminal.repeatInCommands(clusterFlags(program.opts())));
  const connect = async (): Promise<Session> => openSession(program.opts<GlobalFlags>(), host);
  const connected = async (command: (session: Session) => Promise<CommandOutcome>): Promise<void> => {
    conclude(await command(await connect()));
  };

  program
    .command('scan')
    .description('Find supported stores and count their dead voters')
    .option('-A, --all-namespaces', 'Scan all namespaces')
    .option('--use-secrets', 'Authenticate to each pod with the Secret keys that it references')
    .action(async (flags: ScanFlags) => connected(async (session) => scan(session, flags)));

  const statusCommand = program
    .command('status')
    .description('Show the members of a StatefulSet or a RaftCluster')
    .argument('[target...]', 'sts/NAME queries the pods, NAME reads a RaftCluster (default: list RaftClusters)')
    .option('-A, --all-namespaces', 'List the RaftClusters of all namespaces')
    .option('--replicas <n>', 'Preview a scale-down of the first StatefulSet', (text) => parseCount(text, '--replicas'))
    .option('--replace <pod>', 'Preview giving this pod an empty volume', parsePod)
    .option('--accept-data-loss', 'With --replace, accept the losses that it lists')
    .option('-w, --watch', 'Print a RaftCluster again whenever it changes');
  withStoreFlags(statusCommand)
    .option('--token-file <path>', 'File with a token')
    .action(async (targets: string[], { allNamespaces, ...flags }: StatusFlags & Pick<ScanFlags, 'allNamespaces'>) => {
      if (targets.length > 0 && allNamespaces) throw new CommandError('Pass either a name or --all-namespaces.');
      if (targets.length === 0 && Object.keys(flags).length > 0)
        throw new CommandError('These flags need a name: NAME for a RaftCluster, or sts/NAME.');
      if (targets.length === 0) return connected(async (session) => statusOfAll(session, allNamespaces === true));
      const parsed = parseTargets(targets, 'RaftCluster');
      return connected(async (session) => status(session, parsed, flags));
    });

  const initCommand = program
    .command('init')
    .description('Print a RaftCluster in Observe mode for a StatefulSet')
    .argument('<target...>', 'sts/NAME')
    .option('--guards', 'Enable every guard: scale-downs, drains, rollouts, deletions');
  withStoreFlags(initCommand).action(async (targets: string[], flags: InitFlags) => {
    const parsed = parseTargets(targets, 'StatefulSet');
    await connected(async (session) => init(session, parsed, flags));
  });

  program
    .command('check')
    .description('Check the operator, and what guards each RaftCluster')
    .option('--pre', 'Check what is needed to install it')
    .option('-A, --all-namespaces', 'Check the RaftClusters of all namespaces')
    .action(async (flags: CheckFlags) => connected(async (session) => check(session, flags)));

  program
    .command('explain')
    .description('Explain a reason, cause, condition or verdict')
    .argument('[name]', 'Such as QuorumLost or OutOfMemory (default: list all)')
    .action((name: string | undefined) => explain(host.terminal, formatOf(program.opts()), name));

  program
    .command('version')
    .description('Print the versions of the plugin and the operator')
    .option('--client', 'Only that of the plugin')
    .action(async ({ client }: { readonly client?: true }) => {
      conclude(await version(host.terminal, formatOf(program.opts()), client ? undefined : connect));
    });

  program
    .command('completion')
    .description('Print the script for shell completion')
    .argument(
      '[shell]',
      `${shells.join(', ')} (default: an executable to save as kubectl_complete-raft on your PATH)`,
      (text) => parseChoice(text, 'completion', shells),
    )
    .action((shell: (typeof shells)[number] | undefined) => host.terminal.print(completionScript(shell).map(verbatim)));

  const restartCommand = program
    .commandsGroup('Commands that change something:')
    .command('restart')
    .description('Evict the pods of a store one at a time, without breaking quorum')
    .argument('<target...>', 'sts/NAME')
    .option('--outdated', 'Only the pods with an old template, as for an OnDelete upgrade')
    .option('--pod <name>', 'Only this pod', parsePod)
    .option('--dry-run', 'Only print the plan')
    .option('-y, --yes', 'Do not prompt for confirmation')
    .option('--allow-prestop-hook', 'With --yes, accept a preStop hook that may remove its member')
    .option('--accept-data-loss', 'Accept the loss of the data that the plan lists')
    .option('--start-over', 'Do not continue an unfinished restart')
    .option('--timeout <duration>', 'How long to wait for each pod, or 0 for no limit (default: 30m)', parseTimeout)
    .option('--data-dir <directory>', 'Where a pod keeps its data, if the pod template does not show it');
  withStoreFlags(restartCommand)
    .option('--token-file <path>', 'File with a token')
    .action(async (targets: string[], flags: RestartFlags) => {
      const parsed = parseTargets(targets, 'StatefulSet');
      await connected(async (session) => restart(session, parsed, flags));
    });

  const replaceCommand = program
    .command('replace')
    .description('Give a pod an empty volume, and make it a member again')
    .argument('<target...>', 'sts/NAME, or the NAME of a RaftCluster')
    .requiredOption('--pod <name>', 'The pod. Several are replaced in turn', parsePods)
    .option('--dry-run', 'Only print the plan')
    .option('-y, --yes', 'Do not prompt for confirmation')
    .option('--accept-data-loss', 'Accept the loss of the data that the plan lists')
    .option('--no-backup', 'Do not keep the old volume')
    .option('--script-joins', 'Confirm that an empty pod joins the existing cluster')
    .option('--others-have-data', 'Confirm that the cluster has your data, although it omits many pods')
    .option('--volume-fits', 'Confirm that the pod gets an empty volume that is large enough')
    .option('--abort', 'Give up an unfinished replacement at once, and undo what can be undone')
    .option('--start-over', 'Replace the pod again, instead of waiting for an unfinished replacement')
    .option('--no-wait', 'End once nothing is left to change, without waiting for the new member')
    .option('--timeout <duration>', 'How long to wait for each step, or 0 for no limit (default: 30m)', parseTimeout)
    .option('--plan <id>', 'Refuse unless status --replace would still print this plan');
  withStoreFlags(replaceCommand)
    .option('--token-file <path>', 'File with a token')
    .action(async (targets: string[], flags: ReplaceFlags) => {
      const parsed = parseTargets(targets, 'RaftCluster');
      await connected(async (session) => replace(session, parsed, flags));
    });

  addChangeCommands(program, connected);
  return program;
}

/** The flags that take no value. */
function switchesOf({ options, commands }: Command): readonly string[] {
  return [...options.flatMap(({ required, long }) => (required ? [] : (long ?? []))), ...commands.flatMap(switchesOf)];
}

function createProgram({ terminal }: Host): Command {
  return new Command('kubectl raft')
    .description('Find dead Raft voters, and restart or replace pods without breaking quorum.')
    .option(
      '-n, --namespace <name>',
      'Namespace (default: from the context)',
      (text) => text && parseName(text, 'namespace'),
    )
    .option('--context <name>', 'Context of the kubeconfig')
    .option('--kubeconfig <path>', 'Path of the kubeconfig')
    .option('-o, --output <format>', 'json, yaml, or wide for all details of a status', (text) =>
      parseChoice(text, '--output', outputs),
    )
    .version(manifest.version, '--version', 'Print the version')
    .helpOption('-h, --help', 'Print help')
    .helpCommand('help [command]', 'Print help for a command')
    .addHelpText('after', epilogue)
    .configureHelp({ showGlobalOptions: true })
    .configureOutput({
      writeOut: (text) => terminal.print(text.trimEnd().split('\n').map(verbatim)),
      writeErr: (text) => terminal.note(...text.trimEnd().split('\n').map(verbatim)),
      // The value of a mistyped flag may be a credential.
      outputError: (text, write) => write(text.replace(/(unknown option '[^=]*)=.*'/s, "$1'")),
    })
    .exitOverride();
}

/** Flags that override what is derived from the pod template. */
function withStoreFlags(command: Command): Command {
  const secret = (flag: string) => (text: string) => parseSecret(text, flag);
  return command
    .optionsGroup('Overrides of the pod template:')
    .option('--store <type>', storeTypes.join(', '), (text) => parseChoice(text, '--store', storeTypes))
    .option('--port <port>', 'Port of the admin API', (text) => parseCount(text, '--port'))
    .option('--scheme <scheme>', 'HTTP or HTTPS', (text) => parseChoice(text, '--scheme', ['HTTP', 'HTTPS']))
    .option('--server-name <name>', 'Name in the server certificates. {pod} stands for the pod name')
    .option('--member-id <template>', 'Maps a pod to its member, such as node-{ordinal}')
    .option('--ca-secret <name[:key]>', 'Secret with the CA', secret('--ca-secret'))
    .option(
      '--client-cert-secret <name[:key]>',
      'Secret with a certificate and its private key',
      secret('--client-cert-secret'),
    )
    .option('--token-secret <name[:key]>', 'Secret with a token', secret('--token-secret'))
    .option('--password-secret <name[:key]>', 'Secret with a password', secret('--password-secret'))
    .option('--username <name>', 'User of that password')
    .option('--api-key-secret <name[:key]>', 'Secret with a key to read shard placement', secret('--api-key-secret'))
    .option('--client-port <port>', 'Client port of NATS', (text) => parseCount(text, '--client-port'))
    .option('--client-tls <mode>', `TLS on that port: ${clientTlsModes.join(', ')}`, (text) =>
      parseChoice(text, '--client-tls', clientTlsModes),
    )
    .option(
      '--account-users-secret <name>',
      'Secret with NATS users that list streams, as USER: PASSWORD',
      secret('--account-users-secret'),
    );
}
