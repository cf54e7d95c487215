import { installPlugin } from '../../../testbed/build/plugin-bundle.ts';
import { shell, userEnvironment } from '../../plugin/shell.ts';
import type { Scene } from '../scene.ts';
import { ownerOf } from './owner.ts';

/** Installs the plugin. The result returns what `kubectl raft status TARGET` prints in the scene's namespace. */
export async function statusScreens({ suite, namespace }: Scene): Promise<(target: string) => Promise<string>> {
  const { bed } = suite;
  const folder = await installPlugin(bed.run.folder('plugin', namespace));
  const env = { ...userEnvironment(bed, folder), KUBECONFIG: await ownerOf(suite, namespace) };
  return async (target) => (await shell(`kubectl raft status ${target} -n ${namespace}`, env)).stdout;
}
