import { ids, type Stage } from '../stage.ts';
import { removes } from '../status-writes.ts';
import { onNats, pastDeadline } from './jetstream.ts';

const rejoin = onNats('62a', 'a removed server returns within five minutes', {}, async (stage) => {
  stage.scale(4);
  await stage.settled({ voters: ids(4) });
  stage.scale(5);
  await absent(stage, 'RejoinDelay', /joins by itself/);
  const from = stage.world.now;
  await stage.settled({ voters: ids(5), longest: pastDeadline });
  const missing = stage.statuses.history.find(
    ({ at, status: { conditions = [] } }) => at >= from && conditions.some(({ reason }) => reason === 'MemberMissing'),
  );
  stage.expect(missing === undefined, 'the wait was reported as MemberMissing');
  stage.expectDeletes(['arc-4']);
});

const held = onNats('62b', 'spec.replicas is raised while a frozen server holds a removal', {}, async (stage, js) => {
  await freezesWithRemoval(stage, () => js.desire(4));
  js.desire(5);
  await stage.shows('a pending removal', ({ pendingRemovals = [] }) => pendingRemovals.length > 0);
  await stage.polls(6);
  stage.expect(stage.pods.find('arc-4') === undefined, 'arc-4 was started while its removal could still take effect');
  await stage.shows('the advice', (status) => JSON.stringify(status.conditions).includes('kubectl delete pod arc-0'));
  stage.pods.thaw('arc-0');
  await stage.settled({ voters: ids(5), longest: pastDeadline });
  stage.expectDeletes(['arc-4']);
});

const late = onNats('62c', 'a late removal meets a plain scale-up', { loss: 'late' }, async (stage, js) => {
  await freezesWithRemoval(stage, () => stage.scale(4));
  stage.scale(5);
  const { nats } = stage.world;
  await stage.until(
    'arc-4 to be back under a new leader',
    () => nats.hasWorkingLeader && nats.liveVoters.includes('arc-4'),
  );
  js.create('SINGLE', [4]);
  await stage.pass(20_000);
  stage.pods.thaw('arc-0');
  await absent(stage, 'Removed', /kubectl delete pod arc-4/);
  await stage.condition('MembersInSync', { status: 'False', reason: 'MemberMissing' });
  stage.pods.delete('arc-4');
  await stage.settled({ voters: ids(5), longest: pastDeadline });
  stage.expectDeletes(['arc-4']);
});

/** The leader freezes with the removal of arc-4 unread in its socket. */
async function freezesWithRemoval(stage: Stage, scaleDown: () => void): Promise<void> {
  stage.once('sending', removes('arc-4'), () => stage.pods.freeze('arc-0'));
  scaleDown();
  await stage.deletion('arc-4');
}

async function absent(stage: Stage, why: string, message: RegExp): Promise<void> {
  await stage.shows(`arc-4 as ${why}`, ({ absentees = [] }) =>
    absentees.some((each) => each.pod === 'arc-4' && each.why === why && message.test(each.message)),
  );
}

export const returns = [rejoin, held, late];
