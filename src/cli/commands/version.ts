import manifest from '../../../package.json' with { type: 'json' };
import { findOperators } from '../check/installation.ts';
import { messageOf } from '../io/outcome.ts';
import type { Verdict } from '../io/outcome.ts';
import type { Format, Terminal } from '../io/terminal.ts';
import type { Session } from '../kube/session.ts';

/** Prints the plugin's version even if the cluster cannot be reached. Without `connect` it prints only that. */
export async function version(
  terminal: Terminal,
  output: Format | undefined,
  connect: (() => Promise<Session>) | undefined,
): Promise<Verdict> {
  const plugin = manifest.version;
  if (!output) terminal.print([`plugin: ${plugin}`]);
  const found = await connect?.()
    .then(async ({ api, namespace }) => findOperators(api, namespace))
    .catch((error: unknown) => terminal.error(messageOf(error)));
  const operators = found?.map(({ namespace, name, image }) => ({ namespace, name, image }));
  if (output) terminal.printData({ plugin, operators }, output);
  else if (operators?.length === 0) terminal.print(['operator: not installed']);
  else if (operators)
    terminal.print(operators.map(({ namespace, name, image }) => `operator: ${image} (${namespace}/${name})`));
  return connect && !operators ? 'unknown' : 'healthy';
}
