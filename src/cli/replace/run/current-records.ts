/** Whether a command continues the recorded replacements, or is a new case. */
import { podOfMember } from '../../../membership/model/identity.ts';
import type { Inspection } from '../../inspect/inspect.ts';
import type { Api } from '../../kube/api.ts';
import { readBlockingVolumes } from '../end/kept-volumes.ts';
import type { ReplacementRecord } from '../record.ts';
import { recordLifetime } from '../record.ts';
import type { Request } from '../request.ts';
import type { Round } from './next.ts';
import { isReplaced } from './next.ts';

/** Without the records that would make a new request look like an old one. */
export async function currentRecords(
  stored: readonly ReplacementRecord[],
  { session: { api, clock }, inspection, request }: Pick<Round, 'session' | 'inspection' | 'request'>,
  { startOver, plan }: { readonly startOver?: true; readonly plan?: string },
): Promise<readonly ReplacementRecord[]> {
  const requested = stored.filter(({ pod }) => request.pods.includes(pod));
  const areReplaced = await Promise.all(requested.map(async (record) => isReplaced(api, record, inspection)));
  const replaced = new Set(requested.filter((_, index) => areReplaced[index]));
  const isOld = (record: ReplacementRecord) => clock.now().wall - record.updatedAt > recordLifetime;
  const isExpired =
    requested.every((record) => replaced.has(record) && isOld(record)) &&
    !(await hasWorkLeft(api, requested, request, inspection));
  // Another plan than the recorded one is from a later preview.
  const isOver = (record: ReplacementRecord) =>
    startOver === true || isExpired || (plan ?? record.plan) !== record.plan;
  return stored.filter((record) => !(replaced.has(record) && isOver(record)));
}

/** However long such work has waited, the same command must finish it, and not replace a pod again. */
async function hasWorkLeft(
  api: Api,
  records: readonly ReplacementRecord[],
  { pods }: Request,
  { context: { raft, settings, traits } }: Inspection,
): Promise<boolean> {
  const unstarted = new Set(pods.filter((pod) => records.every((record) => record.pod !== pod)));
  if (records.some(({ requested = pods }) => requested.some((pod) => unstarted.has(pod)))) return true;
  const members = raft.configuration.filter(({ name }) =>
    records.some(({ pod }) => pod === podOfMember(name, settings)),
  );
  if (traits.joining && members.some(({ suffrage }) => suffrage !== 'Voter')) return true;
  const back = members.filter(({ id }) => raft.live.has(id)).length;
  if (back > 0 && back < records.filter(({ role }) => role !== 'nonMember').length) return true;
  const blocking = await Promise.all(records.map(async (record) => readBlockingVolumes(api, record)));
  return blocking.flat().length > 0;
}
