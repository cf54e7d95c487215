import { expect, test } from '@jest/globals';

import { Sessions } from '../../../src/controller/admin/sessions.ts';
import { ManualClock } from '../../kube/manual-clock.ts';

function setUp() {
  const clock = new ManualClock();
  return { clock, sessions: new Sessions(clock, { username: 'root', password: 'canary' }) };
}
const pod = { name: 'etcd-0', uid: 'a' };

test('a token is used until it is about to expire', async () => {
  const { clock, sessions } = setUp();
  const session = sessions.of(pod);
  expect(session.needsRefresh).toBe(true);
  session.setToken('one');
  await clock.advance(239_999);
  expect([session.token, session.needsRefresh]).toEqual(['one', false]);
  await clock.advance(1);
  expect([session.token, session.needsRefresh]).toEqual(['one', true]);
});

test('a failed renewal is retried after five seconds', async () => {
  const { clock, sessions } = setUp();
  const session = sessions.of(pod);
  session.setToken('one');
  await clock.advance(240_000);
  session.postponeRefresh();
  await clock.advance(4999);
  expect([session.token, session.needsRefresh]).toEqual(['one', false]);
  await clock.advance(1);
  expect(session.needsRefresh).toBe(true);
});

test('a pod keeps its session, and a recreated pod gets a new one', () => {
  const { sessions } = setUp();
  sessions.of(pod).setToken('one');
  expect(sessions.of(pod).token).toBe('one');
  expect(sessions.of({ ...pod, uid: 'b' }).token).toBeUndefined();
});

test('the last token of any pod can be borrowed, and a login stays due while there is none', () => {
  const { sessions } = setUp();
  const learner = sessions.of({ name: 'etcd-3', uid: 'c' });
  learner.borrowToken();
  expect([learner.token, learner.needsRefresh]).toEqual([undefined, true]);
  sessions.of(pod).setToken('one');
  learner.borrowToken();
  expect([learner.token, learner.needsRefresh]).toEqual(['one', false]);
});

test('all pods renew a token that a learner rejects, because it accepts only newer ones', async () => {
  const { clock, sessions } = setUp();
  const voter = sessions.of(pod);
  voter.setToken('one');
  await clock.advance(1000);
  const learner = sessions.of({ name: 'etcd-3', uid: 'c' });
  learner.borrowToken();
  learner.setToken(undefined);
  learner.borrowToken();
  expect([learner.token, voter.token, voter.needsRefresh]).toEqual([undefined, 'one', true]);
  await clock.advance(1000);
  voter.setToken('two');
  learner.borrowToken();
  expect([learner.token, learner.needsRefresh, voter.needsRefresh]).toEqual(['two', false, false]);
});
