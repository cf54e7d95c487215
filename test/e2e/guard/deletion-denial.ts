import { statefulSetController } from '../../../src/policies/rollout-policy.ts';
import type { SceneBed } from '../harness/scene-bed.ts';

/** The admission policy's denial of a dry-run deletion of a pod, if any. */
export async function deletionDenial(
  bed: Pick<SceneBed, 'kubectl'>,
  namespace: string,
  pod: string,
  user = statefulSetController,
): Promise<string | undefined> {
  const as = user === 'admin' ? [] : [`--as=${user}`];
  const uri = `/api/v1/namespaces/${namespace}/pods/${pod}?dryRun=All`;
  const { code, stderr } = await bed.kubectl(['delete', '--raw', uri, ...as]);
  if (code !== 0 && !stderr.includes('denied request: ')) throw new Error(stderr);
  return code === 0 ? undefined : stderr;
}
