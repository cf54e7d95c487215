import { describeBuild, ownBuild } from '../../api/version.ts';
import type { Build } from '../../api/version.ts';
import { findOperators } from '../check/installation.ts';
import { findLeader } from '../check/leader.ts';
import { messageOf } from '../io/outcome.ts';
import type { CommandOutcome } from '../io/outcome.ts';
import type { Format, Terminal } from '../io/terminal.ts';
import type { Session } from '../kube/session.ts';

/** The version and the commit are those of the leader, and are missing if its Lease cannot be read. */
interface InstalledOperator extends Partial<Build> {
  readonly namespace: string;
  readonly name: string;
  readonly image: string;
}

/** Prints the plugin's version even if the cluster cannot be reached. Without `connect` it prints only that. */
export async function version(
  terminal: Terminal,
  output: Format | undefined,
  connect: (() => Promise<Session>) | undefined,
): Promise<CommandOutcome> {
  if (!output) terminal.print([`plugin: ${describeBuild(ownBuild)}`]);
  const operators = await connect?.()
    .then(readOperators)
    .catch((error: unknown) => terminal.error(messageOf(error)));
  if (output) terminal.printData({ plugin: ownBuild.version, commit: ownBuild.commit, operators }, output);
  else if (operators?.length === 0) terminal.print(['operator: not installed']);
  else if (operators) terminal.print(operators.flatMap(linesOf));
  return connect && !operators ? 'unknown' : 'healthy';
}

async function readOperators(session: Session): Promise<readonly InstalledOperator[]> {
  const found = (await findOperators(session.api, session.namespace)).map(async (operator) => {
    const { namespace, name, image } = operator;
    // The image and the exit status must not depend on the Lease. `check` reports why it cannot be read.
    const leader = await findLeader(session, operator).catch(() => undefined);
    return { namespace, name, image, ...leader?.build };
  });
  return Promise.all(found);
}

function linesOf({ namespace, name, image, version: running, commit }: InstalledOperator): readonly string[] {
  return [
    `operator: ${image} (${namespace}/${name})`,
    `leader: ${running === undefined ? 'version unknown' : describeBuild({ version: running, commit })}`,
  ];
}
