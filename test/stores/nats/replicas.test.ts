import { describe, expect, test } from '@jest/globals';

import type { ReplicaGroup } from '../../../src/membership/model/evidence.ts';
import { HttpError } from '../../../src/ports/http.ts';
import { readOnlySubjects } from '../../../src/stores/drivers.ts';
import { subjects } from '../../../src/stores/nats/client.ts';
import { peerIdOf } from '../../../src/stores/nats/peer-id.ts';
import { readReplicas } from '../../../src/stores/nats/replicas.ts';
import { httpResponse } from '../scripted-http.ts';
import { ids, Replay, versions } from './recordings.ts';

const servers = (...ordinals: readonly (0 | 1 | 2 | 3)[]) => ordinals.map((at) => ids[at]).toSorted();

async function known(replay: Replay) {
  const placement = await readReplicas(replay.nodes());
  if (placement.kind !== 'known') throw new Error(placement.cause);
  return placement;
}

const r3Of = async (replay: Replay): Promise<ReplicaGroup | undefined> => (await known(replay)).groups[0];
const unknown = (text: string) => ({ kind: 'unknown', cause: expect.stringContaining(text) });
const footprint = { storage: 'file', bytes: expect.any(Number) };
const r3 = { name: 'APP/R3', replicas: 3, members: servers(1, 2, 3), assigned: servers(1, 2, 3), footprint };

describe.each(versions)('recorded on %s', (version) => {
  test('running servers report the streams of every account', async () => {
    const replay = new Replay('all running', version);
    const receivers = servers(0, 1, 2, 3);
    const r1 = { name: 'OTHER/R1', replicas: 1, members: servers(3), assigned: servers(3), footprint };
    expect(await known(replay)).toMatchObject({
      kind: 'known',
      reporters: ids,
      capacities: expect.any(Map),
      groups: [
        { ...r3, receivers },
        { ...r1, receivers: servers(3), pinnedBy: 'its placement tags' },
      ],
      hidden: { kind: 'known', names: [] },
      omitsConsumers: true,
    });
    expect(replay.openConnections).toBe(0);
    const published = replay.events.filter((event) => event.startsWith('$')).map((event) => event.split(' ')[0]);
    expect(new Set(published)).toEqual(new Set(readOnlySubjects.filter((each) => each !== subjects.consumerNames)));
  });

  test('a stream that only a dead server holds is hidden', async () =>
    expect(await known(new Replay('nats-3 stopped', version))).toMatchObject({
      kind: 'known',
      reporters: ids.slice(0, 3),
      capacities: expect.any(Map),
      groups: [{ ...r3, receivers: servers(0, 1, 2) }],
      hidden: { kind: 'known', names: ['OTHER/R1'] },
      omitsConsumers: true,
    }));

  test('a dead server stays a member when no survivor knows its name', async () =>
    expect((await r3Of(new Replay('JetStream disabled for OTHER', version)))?.members).toContain(ids[3]));

  test('a stream in memory reserves its max_bytes, and unique_tag restricts it', async () => {
    const [group] = (await known(new Replay('anonymous, with unique_tag', version))).groups;
    expect(group).toMatchObject({
      name: '$G/M',
      isInMemory: true,
      immovable: { cause: expect.stringContaining('unique_tag') },
    });
    expect(group?.receivers).toEqual(servers(0, 1).filter((id) => group?.members.includes(id) === false));
  });

  test('the placement is unknown without a leader', async () => {
    const replay = new Replay('alone after a restart', version);
    expect(await readReplicas(replay.nodes())).toEqual(
      unknown('leader of the meta group reported its streams (HTTP 503'),
    );
    expect(replay.logins).toEqual([]);
  });
});

test('a server that is being evacuated stays a member while a consumer needs it', async () =>
  expect(await r3Of(new Replay('evacuation waits for a consumer'))).toEqual({
    ...r3,
    moveCommand: expect.any(Function),
    members: servers(0, 1, 2, 3),
    assigned: servers(0, 1, 2),
    receivers: servers(0, 1, 2),
    progress: "waiting for consumer 'C' to migrate",
  }));

test('each server is checked before its streams are read, and accounts are listed after all of them', async () => {
  const replay = new Replay('all running');
  const slow = Promise.withResolvers<void>();
  const last = replay.node('nats-3');
  const send = last.http.send.bind(last.http);
  last.http.send = async (request) => slow.promise.then(() => send(request));
  // The slow server responds only once both users have logged in.
  replay.onRequest('$SYS.REQ.USER.INFO', (user) => void (user === 'other' && setImmediate(slow.resolve)));
  expect(await readReplicas([...replay.nodes().slice(0, 3), last])).toMatchObject({ reporters: ids });
  const order = ['login other', 'nats-3 /healthz?js-meta-only', 'nats-3 /jsz', '$JS.API.STREAM.NAMES'].map((start) =>
    replay.events.findIndex((event) => event.startsWith(start)),
  );
  expect(order).toEqual(order.toSorted((a, b) => a - b));
  expect(order).not.toContain(-1);
});

describe('a follower is no reporter if', () => {
  const { leader } = new Replay('all running');
  const follower = leader === 'nats-0' ? 'nats-1' : 'nats-0';
  const id = peerIdOf(follower);

  test.each<[string, (replay: Replay) => Replay]>([
    ['it is frozen', (replay) => replay.onGet('/', new HttpError('timeout', 'timed out'), follower)],
    ['it has not caught up', (replay) => replay.onGet('/healthz', httpResponse(503, {}), follower)],
    ['its list of accounts is truncated', (replay) => replay.set('/jsz', 'total', 5000, follower)],
    ['JetStream has shut down', (replay) => replay.set('/jsz', 'disabled', true, follower)],
    ['it has no meta group', (replay) => replay.onGet('/raftz', httpResponse(200, {}), follower)],
    ['its meta group is incomplete', (replay) => replay.setMeta('size', 9, follower)],
    ['it knows of its removal', (replay) => replay.setMeta('size', 3, follower)],
    [
      'the leader does not list it',
      (replay) => replay.setMeta(`peers.${id}`, undefined, leader).setMeta('size', 3, leader),
    ],
    ['it follows another leader', (replay) => replay.setMeta('leader', 'AAAAAAAA', follower)],
    ['it is in another term', (replay) => replay.setMeta('term', 9, follower)],
  ])('%s', async (_, change) =>
    expect((await known(change(new Replay('all running')))).reporters).toEqual(ids.filter((each) => each !== id)),
  );
});

describe('the placement is unknown', () => {
  test('if the leader does not report', async () => {
    const replay = new Replay('all running');
    replay.onGet('/jsz', new HttpError('tooLarge', 'response too large'), replay.leader);
    expect(await readReplicas(replay.nodes())).toEqual(unknown('(response too large)'));
    expect(replay.openConnections).toBe(0);
  });

  test('if several servers claim leadership, or there is no pod', async () => {
    const cause = 'no single leader of the meta group reported its streams';
    const replay = new Replay('all running').setMeta('state', 'LEADER');
    expect(await readReplicas(replay.nodes())).toEqual({ kind: 'unknown', cause });
    expect(await readReplicas([])).toEqual({ kind: 'unknown', cause });
  });

  test.each<[string, string, unknown]>([
    ['has no Raft node yet', 'cluster', { leader: 'nats-1' }],
    ['has no group', 'cluster', undefined],
    ['has no assignment', 'stream_raft_group', undefined],
  ])('if a replicated stream %s on any of its servers', async (_, field, value) => {
    const replay = new Replay('nats-3 stopped').setStream(field, value, 'nats-1');
    expect(await r3Of(replay)).toMatchObject(r3);
    expect(await readReplicas(replay.setStream(field, value).nodes())).toEqual(unknown('stream APP/R3'));
  });

  test('if 2.14 lists fewer servers than a stream has replicas', async () => {
    const short = (version: (typeof versions)[number]) =>
      readReplicas(new Replay('nats-3 stopped', version).setStream('config.num_replicas', 4).nodes());
    expect(await short('2.14.10')).toEqual(unknown('stream APP/R3'));
    expect(await short('2.15.3')).toMatchObject({ groups: [{ replicas: 4, members: r3.members }] });
  });

  test('if a peer of a stream has no ID', async () => {
    const replay = new Replay('all running').setStream('cluster.replicas', [{ name: 'nats-3' }]);
    replay.setMeta('state', 'FOLLOWER', 'nats-0');
    expect(await readReplicas(replay.nodes())).toEqual(unknown('peer'));
  });
});

describe('a group', () => {
  const stopped = () => new Replay('nats-3 stopped');

  test('is the union of what its servers report', async () => {
    const replay = stopped()
      .setStream('cluster.desired', { replicas: servers(0, 1, 2).map((peer) => ({ peer })) }, 'nats-1')
      .setStream('config.num_replicas', 5, 'nats-2');
    const all = servers(0, 1, 2, 3);
    expect(await r3Of(replay)).toMatchObject({ replicas: 5, members: all, assigned: all });
  });

  test('includes a leader that is not among the peers', async () => {
    const replay = stopped().setStream('cluster.replicas', undefined).setStream('cluster.leader', 'nats-3');
    expect((await r3Of(replay))?.members).toEqual(r3.members);
    expect((await r3Of(replay.setStream('cluster.leader', undefined)))?.members).toEqual(servers(1, 2));
  });

  test('stays assigned to all its members while it is scaled down', async () =>
    expect(await r3Of(stopped().setStream('cluster.desired', {}))).toMatchObject(r3));

  test('has a printable, bounded name and progress', async () => {
    const text = `a\n\u202e${'b'.repeat(300)}`;
    const group = await r3Of(
      stopped()
        .setStream('name', text)
        .setStream('cluster.desired', { status: { description: text } }),
    );
    expect(group?.name).toMatch(/^APP\/a\?\?b{45}~\w{8}$/);
    expect(group?.progress).toMatch(/^a b{95}\.\.\.$/);
  });
});

describe('a stream that is created between the reports and the listing', () => {
  /** The servers report R3 under another name at first, and `change` takes effect with the listing. */
  function created(change: (replay: Replay) => unknown = () => {}): Replay {
    const replay = new Replay('nats-3 stopped').setStream('name', 'OLD');
    return replay.onRequest('$JS.API.STREAM.NAMES', () => void change(replay.setStream('name', 'R3')));
  }

  test('is an ordinary group, next to those of the first reports', async () => {
    const replay = created();
    expect(await known(replay)).toMatchObject({
      groups: [{ ...r3, name: 'APP/OLD' }, r3],
      hidden: { kind: 'known', names: ['OTHER/R1'] },
    });
    expect(replay.events.filter((event) => event.startsWith('nats-3 /healthz'))).toHaveLength(1);
  });

  test.each<[string, (replay: Replay) => unknown]>([
    ['its group cannot be read yet', (replay) => replay.setStream('cluster', undefined)],
    ['the servers are no longer current', (replay) => replay.onGet('/healthz?js-meta-only', httpResponse(503, {}))],
    ['the term has changed', (replay) => replay.setMeta('term', 99)],
  ])('stays hidden if %s', async (_, change) =>
    expect((await known(created(change))).hidden).toEqual({ kind: 'known', names: ['APP/R3', 'OTHER/R1'] }),
  );

  test('causes no second read if every member has reported', async () => {
    const replay = new Replay('all running').setStream('name', 'OLD');
    expect((await known(replay)).hidden).toEqual({ kind: 'known', names: ['APP/R3'] });
    expect(replay.events.filter((event) => event.includes('/jsz'))).toHaveLength(4);
  });
});
