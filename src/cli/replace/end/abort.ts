/**
 * Gives up a replacement at once, without querying the store. A run that is still alive loses its Lease, so it can send at most
 * the one write that it has already decided. A write to Kubernetes then fails on its resource version, and a change of the
 * members was recorded in the Lease beforehand.
 */
import { randomUUID } from 'node:crypto';

import { allowDeletionKey } from '../../../api/deletion-guard.ts';
import { projectSet } from '../../../controller/cache/projections.ts';
import type { KubeObject } from '../../../kube/kube-object.ts';
import type * as k8s from '../../../kube/models.ts';
import { persistentVolumeClaims, pods, statefulSets } from '../../../kube/resource.ts';
import type { Resource } from '../../../kube/resource.ts';
import { desiredPodsOf } from '../../../membership/model/observation.ts';
import type { SetFacts } from '../../../membership/model/observation.ts';
import { pvcsOf } from '../../../membership/views/volumes.ts';
import { drivers } from '../../../stores/drivers.ts';
import { CommandError } from '../../io/outcome.ts';
import type { Api } from '../../kube/api.ts';
import type { Session } from '../../kube/session.ts';
import { retryConflicts } from '../../operation/conflicts.ts';
import { hooksIn } from '../../operation/hooks.ts';
import { OperationLease } from '../../operation/lease.ts';
import { maxAge } from '../../operation/pace.ts';
import { findPod, holdFinalizer, isHeld, setHold } from '../hold.ts';
import { readReplacementRecords } from '../record.ts';
import type { ReplacementRecord } from '../record.ts';
import { Journal } from '../journal.ts';
import { restorePolicy } from './kept-volumes.ts';
import { hookEffect } from './rollback.ts';

export interface Aborted {
  /** What was undone, and what remains. */
  readonly notes: readonly string[];
  /** Nothing is left to continue. */
  readonly isOver: boolean;
  /** Set if its Lease is still held, for `releaseLeases`. */
  readonly journal?: Journal;
}

export async function abort(session: Session, name: string): Promise<Aborted> {
  const { api, namespace } = session;
  const [object, pod] = await Promise.all([
    api.find(statefulSets, { namespace, name: name.replace(/-\d+$/, '') }),
    findPod(api, namespace, name),
  ]);
  if (!object && !pod)
    throw new CommandError(`Pod ${name} does not exist in namespace ${namespace}, and neither does its StatefulSet.`);
  const nothing = { notes: [`No replacement of pod ${name} is unfinished.`], isOver: true };
  const isPodHeld = pod !== undefined && isHeld(pod);
  if (!object || object.metadata.deletionTimestamp !== undefined)
    return isPodHeld ? releaseUndesired(session, name, undefined) : nothing;
  const lease = new OperationLease(session, projectSet(object));
  if (!isPodHeld && !(await readReplacementRecords([lease])).some((record) => record.pod === name)) return nothing;

  const hadHolder = await lease.seize();
  const journal = new Journal([lease], await readReplacementRecords([lease]));
  const result = await undo(session, lease.set, name, journal.records.get(name));
  const isInDoubt = hadHolder && [...journal.records.values()].some(mayHaveChangedMembers);
  if (result.isOver) await journal.forget(name);
  if (isInDoubt) return { ...result, journal };
  await journal.release([]);
  return result;
}

/** A request of the aborted run may still reach the store, and the next run must not start before it has expired. */
export async function releaseLeases({ terminal, clock }: Session, results: readonly Aborted[]): Promise<void> {
  const journals = results.flatMap(({ journal }) => journal ?? []);
  if (journals.length === 0) return;
  const wait = maxAge + Math.max(...Object.values(drivers).map(({ traits }) => traits.maxRequestLifetime));
  terminal.note(`Waiting ${wait / 1000}s until no request of the aborted run can take effect.`);
  await clock.sleep(wait);
  for (const journal of journals) await journal.release([]);
}

async function undo(
  session: Session,
  set: SetFacts,
  name: string,
  record: ReplacementRecord | undefined,
): Promise<Aborted> {
  const { api, namespace } = session;
  const { intact, hasAllData } = await fencePvcs(session, pvcsOf(set, name), record);
  if (!desiredPodsOf(set).includes(name)) return releaseUndesired(session, name, record);
  const found = await findPod(api, namespace, name);
  const pod = found && found.metadata.deletionTimestamp === undefined ? await fence(api, pods, found) : found;
  const isRunning = pod !== undefined && pod.metadata.deletionTimestamp === undefined;
  const isUntouched = isRunning && pod.metadata.uid === (record?.podUid ?? pod.metadata.uid);
  const remains = (state: string) => ({ notes: [state, ...retained(record)], isOver: false });
  if (!isUntouched && !hasAllData)
    return remains(
      pod && isHeld(pod)
        ? `Pod ${name} stays stopped (finalizer ${holdFinalizer}). Its old volume is given up, and an empty pod must not start without a verified quorum.`
        : `Pod ${name} no longer has its old volume, and may not be a full member yet.`,
    );
  await release(session, name);
  const state = isRunning
    ? `Pod ${name} keeps its old volume.`
    : `Released pod ${name}, which restarts on its old volume.`;
  if (!isUntouched && (!record || mayHaveChangedMembers(record)))
    return remains(`${state} If its member was removed, it cannot rejoin with that data.`);
  if (!isUntouched && (record?.hasHook ?? hooksIn(found?.spec, undefined).length > 0))
    return remains(`${state} ${hookEffect}`);
  const notes = [state];
  for (const pvc of intact.filter(({ spec }) => record?.volumes.includes(spec?.volumeName ?? '')))
    if (await retryConflicts(async () => restorePolicy(api, pvc)))
      notes.push(`Restored the reclaim policy of PersistentVolume ${pvc.spec?.volumeName}.`);
  return { notes, isOver: true };
}

/** Version 0.4.0 did not record its changes beforehand. */
function mayHaveChangedMembers({ changesMembers, member, peerUrl }: ReplacementRecord): boolean {
  return changesMembers ?? (member ?? peerUrl) !== undefined;
}

/** Without a record, every PVC of the pod counts as old. */
async function fencePvcs({ api, namespace }: Session, names: readonly string[], record: ReplacementRecord | undefined) {
  const intact: k8s.PersistentVolumeClaim[] = [];
  for (const name of names) {
    const found = await api.find(persistentVolumeClaims, { namespace, name });
    if (!found || found.metadata.deletionTimestamp !== undefined) continue;
    if (record?.pvcUids.includes(found.metadata.uid) === false) continue;
    const pvc = await fence(api, persistentVolumeClaims, found);
    if (pvc.metadata.deletionTimestamp === undefined) intact.push(found);
  }
  return { intact, hasAllData: intact.length > 0 && intact.length === (record?.pvcUids ?? names).length };
}

const fenceAnnotation = 'raftcluster.dev/aborting';

/** Removes the override of the deletion guard, and changes the resource version even if there is none. */
async function fence(
  api: Api,
  resource: Resource,
  { metadata: { namespace = '', name, uid } }: KubeObject,
): Promise<KubeObject> {
  const patch = async (value: string | null) => {
    const annotations = { [allowDeletionKey]: null, [fenceAnnotation]: value };
    return api.patch(resource, { namespace, name }, { metadata: { uid, annotations } });
  };
  await patch(randomUUID());
  return patch(null);
}

/** Kubernetes does not recreate such a pod, so it cannot start empty. */
async function releaseUndesired(
  session: Session,
  name: string,
  record: ReplacementRecord | undefined,
): Promise<Aborted> {
  await release(session, name);
  return { notes: [`Released pod ${name}, which no StatefulSet desires.`, ...retained(record)], isOver: true };
}

async function release({ api, namespace }: Session, name: string): Promise<void> {
  await retryConflicts(async () => {
    const pod = await findPod(api, namespace, name);
    if (pod && isHeld(pod)) await setHold(api, pod, false);
  });
}

function retained(record: ReplacementRecord | undefined): readonly string[] {
  return record?.volumes.map((volume) => `The reclaim policy of PersistentVolume ${volume} was not restored.`) ?? [];
}
