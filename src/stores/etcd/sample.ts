import { sha256 } from '../../ports/digest.ts';
import type { ContainerSpec } from '../common/container-spec.ts';

/** SHA-256 of the start scripts that config/samples/etcd.yaml has had. Add one when it changes, and remove none. */
const digests = new Set([
  // The first pods bootstrap by ordinal if no member responds.
  'IFSfGyionskVlaD51W6xyrzN5YIbLBHN+CnuhS2pqas=',
  // Pods bootstrap on request.
  'Pf2hCd277+1g09Ktyvc2X4At/GheQBkWGSxq+vg4CT8=',
]);

/** Whether a shell runs the sample's script. Only indentation, line endings, blank lines and comment lines may differ. */
export function runsSampleScript({ argv: [program = '', ...rest] }: ContainerSpec): boolean {
  const script = rest.find((word) => !word.startsWith('-'));
  if (script === undefined || !/(?:^|\/)(?:a|ba|da)?sh$/.test(program)) return false;
  // The script passes its flags to etcd, where these conflict with the variables that make it join.
  if (rest.some((word) => /^--?(?:initial-cluster(?:-state)?|force-new-cluster)(?:=|$)/.test(word))) return false;
  const lines = script
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));
  return digests.has(sha256(lines.join('\n')));
}
