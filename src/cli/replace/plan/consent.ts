/** A run does only what the user has seen and confirmed. */
import { isDeepStrictEqual } from 'node:util';

import type { Message } from '../../../api/advice/message.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import { RefusedError } from '../../io/outcome.ts';
import type { Api } from '../../kube/api.ts';
import type { OperationLease } from '../../operation/lease.ts';
import { findPod } from '../hold.ts';
import type { PodToReplace } from '../read/subject.ts';
import { readReplacementRecords } from '../record.ts';
import type { ReplacementRecord } from '../record.ts';

export interface Risks {
  /** Data that the store may lose. */
  readonly losses: readonly string[];
  /** Why an old volume cannot be kept. */
  readonly unkept: readonly string[];
}

export interface Consent extends Risks {
  readonly isForced: boolean;
}

/** Names the flag for each kind of risk. */
export function riskRefusal({ losses, unkept }: Risks): Message {
  return sentences(
    ...losses,
    losses.length > 0 &&
      'Keep the volume, or see docs/guides/replace-member.md#data-on-one-member-only. To replace it anyway, pass --accept-data-loss.',
    ...unkept,
    unkept.length > 0 && 'To replace it without a backup, pass --no-backup.',
  );
}

/** A run that has held the pod without keeping a volume was already allowed to. */
export function acceptsNoBackup({ request, isHeld, record, pod }: PodToReplace): boolean {
  return request.noBackup === true || (isHeld && record?.podUid === pod.uid && record.volumes.length === 0);
}

export function requireConsent(consent: Consent | undefined, subject: PodToReplace, plan: Risks | undefined): void {
  const { pod, isStranded } = subject;
  const losses = plan?.losses.filter((loss) => consent?.losses.includes(loss) !== true) ?? [];
  const unkept =
    plan?.unkept.filter((cause) => !acceptsNoBackup(subject) && consent?.unkept.includes(cause) !== true) ?? [];
  if (losses.length + unkept.length > 0)
    throw new RefusedError(
      text`The confirmed plan for pod ${pod.name} did not accept all of this. ${riskRefusal({ losses, unkept })}`,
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
