import { expect, test } from '@jest/globals';

import { wasRefused, withoutRefusedRemovals, withoutRefusedRequests } from './refusals.ts';

/** From `member status fault`, separated by commas. */
function requests(text: string) {
  return text.split(', ').map((request) => {
    const [member = '', status, fault] = request.split(' ');
    return { member, status: status === undefined ? undefined : Number(status), fault };
  });
}

test.each([
  ['Etcd', 'a 503, a 200', 'a 200'],
  ['Etcd', 'a 503, a 500, a 200', 'a 200'],
  ['Nats', 'a 400, a 200', 'a 200'],
  ['Etcd', 'a 503, b 200, a 200', 'a 200, b 200'],
  ['Etcd', 'a 503, a 200, a 503, a 200', 'a 200, a 200'],
  ['Etcd', 'a 500 error-after-success, a 503, a 200', 'a 500 error-after-success, a 200'],
] as const)('on %s, the requests "%s" count as "%s"', (store, sent, counted) => {
  expect(withoutRefusedRequests(store, requests(sent))).toEqual(requests(counted));
});

test.each([
  ['a second removal', 'Etcd', 'a 200, a 200'],
  ['a refusal that was not retried', 'Etcd', 'a 503, b 200'],
  ['a refusal after the removal', 'Etcd', 'a 200, a 503'],
  ['an error that took effect', 'Etcd', 'a 503, a 404'],
  ['a request without a response', 'Etcd', 'a, a 200'],
  ['rejected credentials', 'Etcd', 'a 401, a 200'],
  ['an error of a store that has no temporary refusals', 'Arc', 'a 500, a 200'],
] as const)('%s still counts', (_, store, sent) => {
  expect(withoutRefusedRequests(store, requests(sent))).toEqual(requests(sent));
});

const removed = (member: string) => ({ member, result: 'Removed', answer: 'removed' }) as const;
const failed = (response: string) => ({ member: 'a', result: 'NotRemoved', answer: response }) as const;
const unhealthy = failed('rejected: HTTP 503: etcdserver: unhealthy cluster');

test('a refused removal in the status counts only until its retry succeeds', () => {
  expect(withoutRefusedRemovals('Etcd', [unhealthy, removed('b')])).toEqual([unhealthy, removed('b')]);
  expect(withoutRefusedRemovals('Etcd', [unhealthy, removed('b'), removed('a')])).toEqual(['a', 'b'].map(removed));
});

test('only a temporary refusal in the status is accepted', () => {
  expect(wasRefused('Nats', failed('rejected: cluster member change is in progress (error 10202)'))).toBe(true);
  expect(wasRefused('Nats', failed('rejected: bad request (error 10003)'))).toBe(false);
  expect(wasRefused('Etcd', failed('outcome unknown: HTTP 503: etcdserver: request timed out'))).toBe(false);
  expect(wasRefused('Arc', failed('the node is no longer the leader'))).toBe(false);
});
