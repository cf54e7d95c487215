import type { Message } from '../../../api/advice/message.ts';
import { evidence, text } from '../../../api/advice/text.ts';
import { labelOf } from '../../../api/text.ts';
import { pods } from '../../../kube/resource.ts';
import { labelIn } from '../../../membership/model/identity.ts';
import type { AdminNode, StoreDriver } from '../../../stores/common/driver.ts';
import { RefusedError } from '../../io/outcome.ts';
import type { Api } from '../../kube/api.ts';
import { credentialFlag } from '../../operation/first-poll.ts';
import { deleteGuarded } from '../../operation/guarded-deletion.ts';
import { maxAge } from '../../operation/pace.ts';
import type { Poll, StoreConnection } from '../../operation/store.ts';
import { setHold } from '../hold.ts';
import { retainVolume, undoRetention } from '../end/kept-volumes.ts';
import type { ReplacementWrite } from './steps.ts';

/** `sent` is no proof that a change has taken effect. Only the next poll shows that. `unknown` may take effect later. */
export interface WriteOutcome {
  readonly kind: 'sent' | 'failed' | 'unknown';
  readonly message: Message;
}

export interface Site {
  readonly api: Api;
  readonly store: Pick<StoreConnection, 'onLeader'>;
  readonly poll: Poll;
  /** The name of the pod that is replaced. */
  readonly pod: string;
}

/** Sends one write, once. Throws for an error of the API server, and `RefusedError` if the store will never accept it. */
export async function execute(
  action: Exclude<ReplacementWrite, { kind: 'Record' }>,
  site: Site,
): Promise<WriteOutcome> {
  const { api, poll, pod } = site;
  const { namespace } = poll.snapshot;
  const memberNamed = (id: string) => labelIn(poll.cluster.context.raft.configuration, id);
  switch (action.kind) {
    case 'RetainVolume':
      await retainVolume(api, action.volume);
      return sent(`Set PersistentVolume ${action.volume.name} to Retain.`);
    case 'ReclaimVolume':
      await undoRetention(api, action.volume);
      return sent(
        `Restored the reclaim policy of PersistentVolume ${action.volume.metadata.name}, which gives up the backup.`,
      );
    case 'HoldPod':
      await setHold(api, action.pod, true);
      return sent(`Added a finalizer that keeps pod ${pod} from restarting.`);
    case 'StopPod':
      await deleteGuarded(api, 'pod', { ...action.pod.metadata, namespace });
      return sent(`Stopping pod ${pod}.`);
    case 'DeletePvc':
      await deleteGuarded(api, 'pvc', { ...action.pvc, namespace });
      return sent(`Deleted PVC ${action.pvc.name}.`);
    case 'ReleasePod':
      await setHold(api, action.pod, false);
      return sent(`Released pod ${pod}, which Kubernetes recreates with an empty volume.`);
    case 'ForceDeletePod':
      await api.delete(pods, { namespace, name: pod, uid: action.pod.metadata.uid, gracePeriodSeconds: 0 });
      return sent(`Force-deleted pod ${pod}.`);
    case 'TransferLeadership':
      return change(site, `Transferred leadership from ${pod} to ${labelOf(action.to)}.`, async (node, driver, may) =>
        driver.transferLeadership?.(node, action.to.id, may),
      );
    case 'RemoveMember':
      return change(site, `Removed member ${memberNamed(action.member)}.`, async (node, driver, may) =>
        driver.remove(node, action.member, may),
      );
    case 'DisarmAlarm':
      return change(site, 'Cleared the CORRUPT alarm of the removed member.', async (node, driver, may) =>
        driver.disarmCorruption?.(node, action.member, may),
      );
    case 'AddLearner':
      return change(site, `Added a learner for pod ${pod}.`, async (node, driver, may) =>
        driver.changeLearner?.(node, { peerUrl: action.peerUrl }, may),
      );
    case 'PromoteLearner':
      return change(site, `Promoted learner ${memberNamed(action.member)}.`, async (node, driver, may) =>
        driver.changeLearner?.(node, { member: action.member }, may),
      );
  }
}

function sent(message: string): WriteOutcome {
  return { kind: 'sent', message };
}

type Response = Awaited<
  ReturnType<NonNullable<StoreDriver['remove' | 'changeLearner' | 'transferLeadership']>> | undefined
>;

async function change(
  { store, poll }: Site,
  success: string,
  send: (node: AdminNode, driver: StoreDriver, mayStillSend: () => boolean) => Promise<Response>,
): Promise<WriteOutcome> {
  const response = await store.onLeader(poll, async (node, driver) => send(node, driver, () => poll.age() <= maxAge));
  if (!response) return { kind: 'failed', message: 'The leader has changed.' };
  const { kind } = response;
  if (kind === 'done' || kind === 'removed' || kind === 'absent') return sent(success);
  if (kind === 'unauthorized' || kind === 'forbidden' || kind === 'unsupported') throw removalRefusal(kind, poll);
  if (kind === 'notSent') return { kind: 'failed', message: 'A request could not be sent to the leader.' };
  const cause = evidence('the leader', 'message' in response ? response.message : kind);
  return kind === 'unknown'
    ? { kind, message: text`A request to the leader has no known outcome: ${cause}` }
    : { kind: 'failed', message: text`The leader did not accept a request: ${cause}` };
}

export function removalRefusal(cause: 'unauthorized' | 'forbidden' | 'unsupported', { cluster }: Poll): RefusedError {
  if (cause === 'unsupported') return new RefusedError('This version of the store has no API that removes a member.');
  const flag = credentialFlag(cluster.context.settings);
  return new RefusedError(`The credentials may not remove members. Pass ${flag} with credentials that may.`);
}
