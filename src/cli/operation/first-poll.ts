import { step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import type { Settings } from '../../membership/model/settings.ts';
import { CommandError } from '../io/outcome.ts';
import type { Session } from '../kube/session.ts';
import type { Poll, StoreConnection } from './store.ts';

/** Right after an upgrade, the controller may not have reported the new revision yet. */
export async function firstPoll(
  { clock, namespace }: Session,
  store: StoreConnection,
  raftCluster: string,
): Promise<Poll> {
  const status = step({ kind: 'ShowStatus', namespace, raftCluster }, { lead: 'For details, run' });
  for (let attempt = 0; attempt < 10; attempt++, await clock.sleep(1000)) {
    const poll = await store.poll();
    const {
      state: { problem },
      settings,
    } = poll.cluster.context;
    if (problem?.reason === 'AdminUnauthorized' || problem?.reason === 'AdminForbidden')
      throw new CommandError(text`The store needs valid credentials: pass ${credentialFlag(settings)}. ${status}`);
    const sets = [...poll.snapshot.sets.values()];
    if (sets.every((set) => set.observedGeneration >= set.generation && set.revision !== undefined)) return poll;
  }
  throw new CommandError('The StatefulSet controller has not processed the latest spec.');
}

export function credentialFlag({ store }: Settings): string {
  return store.auth.password ? '--password-secret' : '--token-secret';
}
