import { describe, expect, test } from '@jest/globals';

import type { ReadResult, View } from '../../../src/membership/model/evidence.ts';
import { HttpError } from '../../../src/ports/http.ts';
import { peerIdOf } from '../../../src/stores/nats/peer-id.ts';
import { advised } from '../advised.ts';
import { httpResponse } from '../scripted-http.ts';
import { driver, ids, Replay, versions } from './recordings.ts';

const read = (replay: Replay): Promise<ReadResult> => driver.read(replay.node());

async function viewOf(replay: Replay): Promise<View> {
  const result = await read(replay);
  if (result.kind !== 'view') throw new Error(result.message);
  return result.view;
}

const failure = (kind: string, text: string) => ({
  kind: 'failed',
  failure: kind,
  message: expect.stringContaining(text),
});

const members = ids
  .map((id, ordinal) => ({ id, name: `nats-${ordinal}`, suffrage: 'Voter', address: '' }))
  .toSorted((a, b) => (a.id < b.id ? -1 : 1));

describe.each(versions)('recorded on %s', (version) => {
  const replay = (scenario: string) => new Replay(scenario, version);

  test('the leader reports the configuration and how long each peer has been silent', async () => {
    const leader = replay('leader');
    const view = await viewOf(leader);
    const id = peerIdOf(leader.server);
    expect(view).toMatchObject({ memberId: id, name: leader.server, role: 'Leader', leaderId: id, leaderContact: 0 });
    expect(view).toMatchObject({ version, clusterName: 'nats', term: 1n, lastLogTerm: 1n, confirmed: false });
    expect(view.lastLogIndex).toBe(view.commitIndex);
    expect(view.configuration).toEqual(members);
    expect(view.replicas).toEqual({
      count: expect.any(Number),
      isCurrent: true,
      startedAt: expect.any(String),
      canEvacuate: version === '2.15.3',
    });
    expect(view.unsupported).toBeUndefined();
    const others = ids.filter((each) => each !== id);
    const heard = { silentFor: expect.any(Number), isPresumed: false };
    expect(view.records).toEqual(new Map(others.map((each) => [each, heard])));
  });

  test('a follower reports its contact with the leader, and no signs of life', async () => {
    const view = await viewOf(replay('follower'));
    expect(view).toMatchObject({ role: 'Follower', leaderId: peerIdOf(replay('leader').server), records: new Map() });
    expect(view.leaderContact).toBeGreaterThan(0);
    expect(view.configuration).toEqual(members);
  });

  test('a restarted server without quorum has no leader, and recovers the names of its peers', async () => {
    const view = await viewOf(replay('alone after a restart'));
    expect(view).toMatchObject({ leaderId: null, leaderContact: null, replicas: { isCurrent: false } });
    expect(view.configuration).toEqual(members);
  });

  test('a new leader presumes that a dead peer has been silent since the election', async () => {
    const restarted = replay('leader after a restart')
      .set('/varz', 'now', '2027-01-01T00:00:12.5Z')
      .setMeta('leader_since', '2027-01-01T00:00:00.000000123Z');
    const { records, configuration } = await viewOf(restarted);
    expect(records.get(ids[3])).toEqual({ silentFor: 12_500, isPresumed: true });
    expect(configuration).toEqual(members);
  });

  test('a server in lame-duck mode is a member that is not current', async () =>
    expect(await viewOf(replay('lame duck'))).toMatchObject({ name: 'nats-1', replicas: { isCurrent: false } }));

  test.each([
    ['without JetStream', 'JetStream is not enabled, so NATS has no Raft group'],
    [
      'without clustering',
      'JetStream is not clustered, so NATS has no Raft group. ' +
        'NATS deletes the streams of such a server when it is restarted with clustering',
    ],
  ])('a server %s gets no advice to change that', async (scenario, message) =>
    expect(advised(await read(replay(scenario)))).toEqual({ kind: 'notClustered', usesRaft: false, message }),
  );

  test.each([['removed while running', 'removed', 'was removed from the cluster, or because its storage is full']])(
    '%s: %s',
    async (scenario, kind, text) => expect(await read(replay(scenario))).toEqual(failure(kind, text)),
  );

  test('the first of four servers expects the others', async () =>
    expect(await read(replay('first of four servers'))).toEqual({
      ...failure('leaderless', 'expects 4 servers'),
      expectedVoters: 4,
    }));
});

test('a removed server that has restarted is not in its own configuration', async () => {
  const { memberId, configuration } = await viewOf(new Replay('restarted after its removal'));
  expect(configuration).toHaveLength(2);
  expect(configuration.map(({ id }) => id)).not.toContain(memberId);
});

test('the meta group is read last, without credentials and without the client port', async () => {
  const replay = new Replay('leader');
  const node = replay.node();
  await driver.read(node, true);
  expect(node.http.paths).toEqual(['/varz', '/jsz', '/healthz', '/raftz?group=_meta_']);
  expect(node.http.sent.map(({ headers }) => headers)).toEqual([{}, {}, {}, {}]);
  expect(node.http.sent.map(({ timeout }) => timeout)).toEqual([2000, 2000, 500, 2000]);
  expect(replay.logins).toEqual([]);
});

test.each([
  ['/tmp/nats/jetstream', '/tmp/nats'],
  ['/jetstream', '/jetstream'],
  ['data/jetstream', undefined],
])('the store_dir %s is the data directory %s', async (reported, expected) =>
  expect((await viewOf(new Replay('leader').set('/jsz', 'config.store_dir', reported))).dataDirectory).toBe(expected),
);

test('the count is the number of streams that the server holds', async () =>
  expect((await viewOf(new Replay('leader').set('/jsz', 'streams', 7))).replicas?.count).toBe(7));

test.each([
  ['is slow', new HttpError('timeout', 'timed out')],
  ['fails', httpResponse(503, { status: 'unavailable' })],
])('a server whose health check %s has a view, and is not current', async (_, response) =>
  expect((await viewOf(new Replay('leader').onGet('/healthz', response))).replicas?.isCurrent).toBe(false),
);

test('a server that enabled JetStream during the read is not current, because its count is missing', async () =>
  expect((await viewOf(new Replay('leader').set('/jsz', 'disabled', true))).replicas?.isCurrent).toBe(false));

describe('without a meta group', () => {
  test.each([
    ['before the client port opens', httpResponse(500, { status: 'error' })],
    ['without a health check', new HttpError('timeout', 'timed out')],
  ])('a server is not reported as removed %s', async (_, health) =>
    expect(await read(new Replay('removed while running').onGet('/healthz', health))).toEqual(
      failure('unreachable', 'starting or shutting down'),
    ),
  );

  test('a clustered server that is recovering its streams is starting', async () => {
    const replay = new Replay('follower').onGet('/raftz', httpResponse(404, 'No Raft nodes registered'));
    expect(await read(replay)).toEqual(failure('unreachable', 'starting'));
  });

  test('a version without /raftz is unsupported by name', async () => {
    const replay = new Replay('follower')
      .set('/varz', 'version', '2.9.10')
      .onGet('/raftz', httpResponse(404, '404 page not found\n'));
    expect(await read(replay)).toEqual(failure('unsupported', 'NATS 2.9.10 does not report its Raft state'));
  });
});

describe('removals are unsupported', () => {
  test.each([
    ['2.9.25', 'NATS 2.9.25.', false],
    ['2.15.0-RC.1', 'NATS 2.15.0-RC.1.', true],
    ['2.16.0', 'NATS 2.16.0.', true],
    ['3.0.0', 'NATS 3.0.0.', true],
    ['1.15.0', 'NATS 1.15.0.', false],
    [undefined, 'an unknown version', false],
  ])('on version %s', async (version, text, canEvacuate) => {
    const view = await viewOf(new Replay('leader').set('/varz', 'version', version));
    expect(view.unsupported).toContain(text);
    expect(view.unsupported).toContain('from 2.10.18 to 2.15');
    expect(view.replicas?.canEvacuate).toBe(canEvacuate);
  });

  test('with JWT accounts', async () => {
    const view = await viewOf(new Replay('leader').set('/varz', 'trusted_operators_jwt', ['canary']));
    expect(view.unsupported).toContain('JWT accounts');
    expect(view.unsupported).not.toContain('canary');
  });

  test('while a rescue has lowered the quorum', async () =>
    expect(await read(new Replay('leader').setMeta('quorum_needed', 2))).toEqual(failure('unsupported', '2 of 4')));
});

describe('a leaf node is supported', () => {
  const leaf = () => new Replay('follower').set('/varz', 'leaf', { remotes: [{ local_account: '$SYS' }] });

  test.each([
    ['if it votes in a meta group of its own', leaf()],
    ['before its first election', leaf().setMeta('observer', true).setMeta('leader', undefined)],
    ['in lame-duck mode', leaf().setMeta('observer', true).onGet('/healthz', httpResponse(500, {}))],
  ])('%s', async (_, replay) => expect((await read(replay)).kind).toBe('view'));
});

describe('the name of a dead peer', () => {
  const namesOf = async (own: string, ...dead: readonly string[]) => {
    const replay = new Replay('follower')
      .set('/varz', 'server_name', own)
      .setMeta('id', peerIdOf(own))
      .setMeta('peers', Object.fromEntries(dead.map((name) => [peerIdOf(name), { name: '' }])))
      .setMeta('size', dead.length + 1)
      .setMeta('quorum_needed', 2);
    const { configuration } = await viewOf(replay);
    return dead.map((name) => configuration.find(({ id }) => id === peerIdOf(name))?.name);
  };

  test.each([
    ['a prefix', 'eu-1-nats-0', ['eu-1-nats-4', 'eu-1-nats-12']],
    ['a suffix', 'nats-2.nats-headless', ['nats-0.nats-headless']],
    ['a high first ordinal', 'nats-1000', ['nats-998', 'nats-1004']],
  ])('is recovered with %s', async (_, own, dead) => expect(await namesOf(own, ...dead)).toEqual(dead));

  test('stays empty if it follows no known pattern', async () => {
    expect(await namesOf('nats-0', 'other-1', 'nats-1')).toEqual(['', 'nats-1']);
    expect(await namesOf('alpha', 'beta')).toEqual(['']);
  });
});

test.each([
  ['does not report its time', '/varz', 'now', undefined],
  ['has not applied its first entry', '/raftz', '$SYS._meta_.leader_since', undefined],
  ['was elected during the read', '/varz', 'now', '2000-01-01T00:00:00Z'],
])('a leader that %s presumes no silence', async (_, path, field, value) => {
  const { records } = await viewOf(new Replay('leader after a restart').set(path, field, value));
  expect(records.get(ids[3])).toEqual({ silentFor: 0, isPresumed: true });
});

test.each([
  ['CANDIDATE', 'Candidate'],
  ['CLOSED', 'Shutdown'],
])('the state %s is the role %s', async (state, role) =>
  expect((await viewOf(new Replay('follower').setMeta('state', state))).role).toBe(role),
);

describe('a response is invalid with', () => {
  const leader = peerIdOf(new Replay('leader').server);
  const many = Object.fromEntries(Array.from({ length: 65 }, (_, at) => [peerIdOf(`n-${at}`), { name: '' }]));

  test.each<[string, string, unknown]>([
    ['fewer members than peers', 'size', 2],
    ['the server among its peers', 'id', leader],
    ['an ID of another form', 'id', 'nats-0'],
    ['an unprintable name', `peers.${leader}.name`, 'nats\n'],
    ['a contact that is no duration', `peers.${leader}.last_seen`, 'soon'],
    ['too many peers', 'peers', many],
    ['an index that lost precision', 'pindex', 2 ** 53],
  ])('%s', async (_, field, value) =>
    expect(await read(new Replay('follower').setMeta(field, value))).toMatchObject({ failure: 'invalid' }),
  );

  test('two meta groups', async () => {
    const replay = new Replay('follower').map((json) => ({
      ...(json as object),
      B: (json as { $SYS?: unknown }).$SYS,
    }));
    expect(await read(replay)).toEqual(failure('invalid', 'several meta groups'));
  });
});

test.each([
  ['/varz', httpResponse(400, 'Client sent an HTTP request to an HTTPS server.\n'), 'invalid', 'spec.admin.scheme'],
  ['/varz', httpResponse(404, '404 page not found'), 'invalid', 'spec.admin.port'],
  ['/raftz', httpResponse(503, 'no healthy upstream'), 'unreachable', 'proxy'],
  ['/jsz', new HttpError('timeout', 'timed out'), 'timeout', 'timed out'],
])('a failure of %s is classified (%#)', async (path, response, kind, text) =>
  expect(advised(await read(new Replay('leader').onGet(path, response)))).toEqual(failure(kind, text)),
);

test.each<[string, string | undefined, (replay: Replay) => Replay]>([
  ['fails its health check', 'NotCurrent', (each) => each.onGet('/healthz', httpResponse(503, {}))],
  ['is too slow for its health check', undefined, (each) => each.onGet('/healthz', new HttpError('timeout', 'late'))],
  ['is at its limit', undefined, (each) => each.set('/jsz', 'storage', 2 ** 30)],
  ['is over its file limit', 'StorageFull', (each) => each.set('/jsz', 'storage', 2 ** 30 + 1)],
  ['is over its memory limit', 'StorageFull', (each) => each.set('/jsz', 'memory', 2 ** 40)],
])('a server that %s has the problem %s', async (_, problem, change) =>
  expect((await viewOf(change(new Replay('leader')))).replicas?.problem).toBe(problem),
);

test.each([
  ["JetStream stream 'A > B' is not current: stream write error: Error creating msg block file", true],
  ["JetStream stream 'A > B' is not current: group node unhealthy", undefined],
])('the health check %j reports a write error: %s', async (error, hasWriteError) => {
  const replay = new Replay('leader').onGet('/healthz', httpResponse(503, { status: 'unavailable', error }));
  expect((await viewOf(replay)).replicas?.hasWriteError).toBe(hasWriteError);
});

test.each([
  ['2030-01-01T00:00:00Z', [{ loadedAt: expect.any(Number), notAfter: Date.UTC(2030, 0, 1) }]],
  ['0001-01-01T00:00:00Z', []],
  [undefined, []],
])('a read passes on the expiry %s of the certificate', async (notAfter, expected) => {
  const reports: unknown[] = [];
  const node = new Replay('leader').set('/varz', 'tls_cert_not_after', notAfter).node();
  await driver.read({ ...node, onCertificates: (certificates) => void reports.push(certificates) });
  expect(reports).toEqual([expected]);
});
