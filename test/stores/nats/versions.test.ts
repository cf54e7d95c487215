import { describe, expect, test } from '@jest/globals';

import { commandLine } from '../../../src/api/advice/command.ts';
import { plainShell } from '../../../src/api/advice/commands/builder.ts';
import { HttpError } from '../../../src/ports/http.ts';
import { peerIdOf } from '../../../src/stores/nats/peer-id.ts';
import { readReplicas } from '../../../src/stores/nats/replicas.ts';
import { advised } from '../advised.ts';
import { allVersions, driver, ids, Replay } from './recordings.ts';

async function viewOf(replay: Replay) {
  const result = await driver.read(replay.node());
  if (result.kind !== 'view') throw new Error(result.message);
  return result.view;
}

const move = (server: string) =>
  `nats request --inbox-prefix=_INBOX.raftcluster '$JS.API.ACCOUNT.STREAM.MOVE.APP.R3' '{"server":"${server}"}'`;

const evacuate = (server: string) => `nats request '$JS.API.STREAM.PEER.EVACUATE.R3' '{"peer":"${peerIdOf(server)}"}'`;

describe.each(allVersions)('recorded on %s', (version) => {
  const replay = (scenario: string) => new Replay(scenario, version);

  test.each(['leader', 'follower'])('a healthy %s is current and supported', async (scenario) => {
    const view = await viewOf(replay(scenario));
    expect(view).toMatchObject({ version, leaderId: peerIdOf(replay('leader').server), replicas: { isCurrent: true } });
    expect(view.configuration.map(({ id }) => id)).toEqual(ids.toSorted());
    expect([view.unsupported, view.cannotRemove !== undefined]).toEqual([undefined, version === '2.10.27']);
  });

  test('every running server lists its streams', async () =>
    expect(await readReplicas(replay('all running').nodes())).toMatchObject({
      reporters: ids,
      groups: [{ name: 'APP/R3', members: ids.slice(1).toSorted() }, { name: 'OTHER/R1' }],
      hidden: { kind: 'known', names: [] },
    }));

  test('a dead server keeps its streams, which a user can move only from 2.15', async () => {
    const placement = await readReplicas(replay('nats-3 stopped').nodes());
    expect(placement).toMatchObject({
      groups: [{ members: ids.slice(1).toSorted() }],
      hidden: { names: ['OTHER/R1'] },
    });
    const [group] = placement.kind === 'known' ? placement.groups : [];
    expect(
      ['nats-2', 'nats-3']
        .map((server) => group?.moveCommand?.(peerIdOf(server)))
        .map((found) => found && commandLine(found.command, plainShell)),
    ).toEqual(version === '2.15.3' ? [evacuate('nats-2'), evacuate('nats-3')] : [move('nats-2'), undefined]);
  });

  test('a server without quorum has no leader and lists nothing', async () => {
    expect(await viewOf(replay('alone after a restart'))).toMatchObject({ leaderId: null });
    expect((await readReplicas(replay('alone after a restart').nodes())).kind).toBe('unknown');
  });

  test('a peer that a new leader has never heard becomes silent', async () => {
    const { records } = await viewOf(replay('leader after a restart').set('/varz', 'now', '2100-01-01T00:00:00Z'));
    const record = records.get(ids[3]);
    expect(record && 'silentFor' in record && record.isPresumed && record.silentFor).toBeGreaterThan(10_000);
  });

  test('the system user may remove a server', async () => {
    expect(await driver.mayRemove(replay('system user').node())).toEqual({ kind: 'allowed' });
    expect(await driver.remove(replay('removal').node(), ids[3], () => true)).toEqual({ kind: 'removed' });
    expect(await driver.remove(replay('repeated removal').node(), ids[3], () => true)).toEqual({ kind: 'absent' });
  });
});

test.each([
  ['2.10.99', 'Upgrade to 2.15 (first to 2.14.7 or a later 2.14),'],
  ['2.11.16', 'Upgrade to 2.11.17 or 2.15 (first'],
  ['2.11.18', undefined],
  ['2.12.4', 'Upgrade to 2.12.15 or 2.15 (first'],
  ['2.14.0', undefined],
])('removals on %s: %s', async (version, remedy) => {
  const { cannotRemove, unsupported } = await viewOf(new Replay('leader').set('/varz', 'version', version));
  expect([cannotRemove && advised(cannotRemove).message, unsupported]).toEqual([
    remedy && expect.stringContaining(remedy),
    undefined,
  ]);
});

describe.each(['2.10.27', '2.11.17', '2.12.15'] as const)('a server on %s that passes its health check', (version) => {
  const streams = '/jsz?streams=1&limit';
  const started = () => new Replay('with streams', version);
  const leaderless = () => started().setStream('cluster.leader', undefined);

  test.each([
    ['is current if its streams have leaders', started(), true],
    ['is not current until it has heard from them', leaderless(), false],
    ['is not current if it cannot list them', started().onGet(streams, new HttpError('timeout', 'timed out')), false],
    ['is trusted long after its start', leaderless().set('/varz', 'start', '2020-01-01T00:00:00Z'), true],
    ['is trusted without a start time', leaderless().set('/varz', 'start', undefined), true],
    ['would be trusted on 2.14.10', leaderless().set('/varz', 'version', '2.14.10'), true],
  ])('%s', async (_, replay, isCurrent) => expect((await viewOf(replay)).replicas?.isCurrent).toBe(isCurrent));

  test('is checked after its streams were listed', async () => {
    const node = started().node();
    await driver.read(node);
    expect(node.http.paths.slice(2, 4)).toEqual([expect.stringContaining(streams), '/healthz']);
  });
});

test('without a total, a full page of accounts counts as truncated', async () => {
  const accounts = Array.from({ length: 4096 }, (_, at) => ({ id: `A${at}` }));
  const replay = new Replay('all running', '2.10.27').set('/jsz', 'account_details', accounts);
  expect(await readReplicas(replay.nodes())).toMatchObject({ cause: expect.stringContaining('truncated') });
});

test('a server that only requested a vote is not a member', async () => {
  const replay = new Replay('follower', '2.10.27').setMeta('peers.AAAAAAAA', { name: 'nats-4', known: false });
  expect((await viewOf(replay)).configuration.map(({ id }) => id)).toEqual(ids.toSorted());
});

test('a peer whose addition is not committed is a member where the size counts it', async () => {
  const replay = new Replay('follower').setMeta('peers.AAAAAAAA', { name: 'nats-4', known: false }).setMeta('size', 5);
  expect((await viewOf(replay)).configuration).toHaveLength(5);
});
