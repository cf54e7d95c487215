import { describe, expect, test } from '@jest/globals';

import { HttpError } from '../../../src/ports/http.ts';
import type { HttpResponse } from '../../../src/ports/http.ts';
import type { LoginSession } from '../../../src/stores/common/driver.ts';
import { createEtcdDriver } from '../../../src/stores/etcd/driver.ts';
import { recheckAfter } from '../recheck-after.ts';
import { httpResponse } from '../scripted-http.ts';
import { FakeEtcd } from './fake-etcd.ts';
import { nodeOf } from './node.ts';

const driver = createEtcdDriver();
const [statusPath, listPath] = ['/v3/maintenance/status', '/v3/cluster/member/list'];

interface Change {
  readonly header?: object;
  readonly status?: object;
  readonly members?: readonly string[];
  readonly list?: HttpResponse | Error;
}

/** Member 1 is the leader. */
function member(id: string, { members = ['1', '2'], list, ...change }: Change = {}): FakeEtcd {
  const header = { cluster_id: '4096', member_id: id, raft_term: '7', ...change.header };
  const status = { header, version: '3.7.3', leader: '1', raftTerm: '7', raftIndex: '40', ...change.status };
  const listed = httpResponse(200, { header, members: members.map((ID) => ({ ID, name: `etcd-${ID}` })) });
  return new FakeEtcd((path) => (path === statusPath ? httpResponse(200, status) : (list ?? listed)));
}

async function recheck(leader: FakeEtcd, follower: FakeEtcd, session?: LoginSession) {
  const after = [leader, follower].map((http) => nodeOf(http, session && { session }));
  return recheckAfter(driver, [nodeOf(member('1')), nodeOf(member('2'))], after);
}

describe('a recheck', () => {
  test('sends a linearizable list to every member, and ignores the writes of clients', async () => {
    const [leader, follower] = [member('1', { status: { raftIndex: '99', dbSize: '40960' } }), member('2')];
    expect(await recheck(leader, follower)).toBe('unchanged');
    expect([leader.paths, follower.paths]).toEqual([[listPath, statusPath], [listPath]]);
    expect([leader.sent[0]?.body, follower.sent[0]?.body]).toEqual(Array(2).fill('{"linearizable":true}'));
  });

  test.each<[string, Change]>([
    ['an alarm', { status: { errors: ['memberID:2 alarm:NOSPACE'] } }],
    ['another leader', { status: { leader: '2' } }],
    ['another version', { status: { version: '3.7.4' } }],
    ['a new member', { members: ['1', '2', '3'] }],
    ['no quorum', { list: httpResponse(504, { code: 4, message: 'context deadline exceeded' }) }],
  ])('finds a leader with %s', async (_, change) =>
    expect(await recheck(member('1', change), member('2'))).toBe('changed'),
  );

  test.each<[string, Change]>([
    ['another term', { header: { raft_term: '8' } }],
    ['another ID', { header: { member_id: '3' } }],
    ['another cluster', { header: { cluster_id: '1' } }],
    ['no leader', { list: httpResponse(503, { code: 14, message: 'etcdserver: no leader' }) }],
    ['no response', { list: new HttpError('timeout', 'late') }],
  ])('finds a follower with %s', async (_, change) =>
    expect(await recheck(member('1'), member('2', change))).toBe('changed'),
  );

  test('uses the token of the session, and leaves its renewal to a full poll', async () => {
    const unused = () => {
      throw new Error('a recheck does not change the session');
    };
    const user = { username: 'root', password: 'secret', token: 'token.1' };
    const session = { ...user, needsRefresh: false, setToken: unused, postponeRefresh: unused, borrowToken: unused };
    const follower = member('2');
    expect(await recheck(member('1'), follower, session)).toBe('unchanged');
    expect(await recheck(member('1'), follower, { ...session, needsRefresh: true })).toBe('changed');
    expect(follower.sent.map(({ headers }) => headers?.['authorization'])).toEqual(['token.1']);
  });
});
