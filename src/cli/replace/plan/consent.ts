/** A run does only what the user has seen and confirmed. */
import { isDeepStrictEqual } from 'node:util';

import { text } from '../../../api/advice/text.ts';
import { RefusedError } from '../../io/outcome.ts';
import type { Api } from '../../kube/api.ts';
import type { OperationLease } from '../../operation/lease.ts';
import { findPod } from '../hold.ts';
import { lossRefusal } from './plan.ts';
import type { ReplacementPlan } from './plan.ts';
import type { PodToReplace } from '../read/subject.ts';
import { readReplacementRecords } from '../record.ts';
import type { ReplacementRecord } from '../record.ts';

export interface Consent {
  readonly losses: readonly string[];
  readonly isForced: boolean;
}

export function requireConsent(
  consent: Consent | undefined,
  { pod, isStranded }: PodToReplace,
  plan: ReplacementPlan | undefined,
): void {
  const losses = [...(plan?.losses ?? []), ...(plan?.unkept ?? [])];
  if (losses.some((loss) => consent?.losses.includes(loss) !== true))
    throw new RefusedError(
      text`The confirmed plan for pod ${pod.name} did not accept all of this. ${lossRefusal(losses)}`,
    );
  if (isStranded && consent?.isForced !== true)
    throw new RefusedError(`The node of ${pod.name} does not respond, and the confirmed plan force-deletes no pod.`);
}

/** What the plan was made for. */
export interface Basis {
  readonly namespace: string;
  /** As the Leases held them. */
  readonly records: readonly ReplacementRecord[];
  /** The old pods that existed. */
  readonly pods: readonly { readonly name: string; readonly uid: string }[];
}

/** Another run may have started, or finished, while the prompt was open. Its pods must not be replaced twice. */
export async function requireSameBasis(api: Api, leases: readonly OperationLease[], basis: Basis): Promise<void> {
  if (!isDeepStrictEqual(await readReplacementRecords(leases), basis.records))
    throw new RefusedError('Another replacement ran after the plan was made. Nothing was changed.');
  for (const { name, uid } of basis.pods)
    if ((await findPod(api, basis.namespace, name))?.metadata.uid !== uid)
      throw new RefusedError(`Pod ${name} was deleted after the plan was made. Nothing was changed.`);
}
