import { expect, test } from '@jest/globals';

import { Sessions } from '../../../src/controller/admin/sessions.ts';
import { ManualClock } from '../../kube/manual-clock.ts';

function setUp() {
  const clock = new ManualClock();
  return { clock, sessions: new Sessions(clock, { username: 'root', password: 'canary' }) };
}
const pod = { name: 'etcd-0', uid: 'a' };

test('a token is used until it is about to end', async () => {
  const { clock, sessions } = setUp();
  const session = sessions.of(pod);
  expect(session.isDue).toBe(true);
  session.keep('one');
  await clock.advance(239_999);
  expect([session.token, session.isDue]).toEqual(['one', false]);
  await clock.advance(1);
  expect([session.token, session.isDue]).toEqual(['one', true]);
});

test('a failed renewal is retried after five seconds', async () => {
  const { clock, sessions } = setUp();
  const session = sessions.of(pod);
  session.keep('one');
  await clock.advance(240_000);
  session.postpone();
  await clock.advance(4999);
  expect([session.token, session.isDue]).toEqual(['one', false]);
  await clock.advance(1);
  expect(session.isDue).toBe(true);
});

test('a pod keeps its session, and its successor has another one', () => {
  const { sessions } = setUp();
  sessions.of(pod).keep('one');
  expect(sessions.of(pod).token).toBe('one');
  expect(sessions.of({ ...pod, uid: 'b' }).token).toBeUndefined();
});

test('the last token of any pod can be borrowed; while there is none, one is still due', () => {
  const { sessions } = setUp();
  const learner = sessions.of({ name: 'etcd-3', uid: 'c' });
  learner.borrow();
  expect([learner.token, learner.isDue]).toEqual([undefined, true]);
  sessions.of(pod).keep('one');
  learner.borrow();
  expect([learner.token, learner.isDue]).toEqual(['one', false]);
});

test('a token that a learner does not know is replaced by all, for it knows those that are given from now on', async () => {
  const { clock, sessions } = setUp();
  const voter = sessions.of(pod);
  voter.keep('one');
  await clock.advance(1000);
  const learner = sessions.of({ name: 'etcd-3', uid: 'c' });
  learner.borrow();
  learner.keep(undefined);
  learner.borrow();
  expect([learner.token, voter.token, voter.isDue]).toEqual([undefined, 'one', true]);
  await clock.advance(1000);
  voter.keep('two');
  learner.borrow();
  expect([learner.token, learner.isDue, voter.isDue]).toEqual(['two', false, false]);
});
