import { describe, expect, test } from '@jest/globals';

import { scan } from '../../../src/cli/commands/scan.ts';
import { status } from '../../../src/cli/commands/status.ts';
import type { StatusFlags } from '../../../src/cli/commands/status.ts';
import { profiles } from '../../../src/cli/discover/stores.ts';
import { inspectNamed } from '../../../src/cli/inspect/inspect.ts';
import { withNodes } from '../../../src/cli/inspect/observe.ts';
import { Tunnels } from '../../../src/cli/inspect/tunnels.ts';
import type { ReportData } from '../../../src/cli/report/data.ts';
import { streamWarnings } from '../../../src/cli/restart/streams.ts';
import { drivers } from '../../../src/stores/drivers.ts';
import { peerIdOf } from '../../../src/stores/nats/peer-id.ts';
import { metadataOf } from '../fakes/fake-cluster.ts';
import { fakeNats } from '../fakes/fake-nats.ts';
import type { FakeNats } from '../fakes/fake-nats.ts';

async function reportOn(nats: FakeNats, flags: StatusFlags = {}) {
  const { session, written, ...rest } = await fakeNats({ ...nats, cluster: { ...nats.cluster, output: 'json' } });
  await status(session, { kind: 'StatefulSet', names: ['db'] }, flags);
  const report = JSON.parse(written.out) as ReportData;
  return { ...rest, written, report, notes: report.notes.join('\n'), preview: report.preview };
}

const users = { lister: 'canary' };
const secrets = [{ metadata: metadataOf('users'), data: { lister: btoa('canary') } }];
const raftClusterOf = (statefulSet: string) => ({
  metadata: metadataOf('main'),
  spec: {
    store: { type: 'Nats' },
    members: [{ statefulSet }],
    admin: { nats: { accountUsersSecretRef: { name: 'users' } } },
    removal: { mode: 'Observe' },
  },
});

test('a hub is unsupported if one pod has leaf nodes that vote, and they are not called scaled away', async () => {
  const { report } = await reportOn({ members: 5, running: 3, leafNodes: ['db-3', 'db-4'] });
  expect(report).toMatchObject({ verdict: 'unknown', summary: 'Not supported (StoreUnsupported).', members: [] });
  expect(report.notes).toEqual([expect.stringContaining('db-3 votes in the meta group')]);
});

test('a healthy cluster is read from its monitor ports only', async () => {
  const { report, forwarded } = await reportOn({ streams: { A: [0, 1, 2] }, values: { monitorPort: 8333 } });
  expect([report.summary, [...forwarded]]).toEqual(['Healthy. Tolerates 1 failure.', [8333]]);
});

test('a server that is not current is a finding', async () => {
  const { report, notes } = await reportOn({ lagging: [1] });
  expect(report).toMatchObject({
    verdict: 'findings',
    summary: '1 pod with unhealthy streams: db-1. Tolerates 1 failure.',
  });
  expect(notes).toContain('Not current in all their streams: db-1.');
});

test.each([
  ['has stopped after a failed write', 'stream write error: no such file', 'RestartPods'],
  ['only lags', 'group node unhealthy', 'LookAtPod'],
])('the next step for a replica that %s', async (_, healthError, kind) => {
  const { report } = await reportOn({ lagging: [1], healthError });
  expect(report.nextStep?.steps).toMatchObject([{ kind, names: { pods: ['db-1'] } }]);
});

test.each([
  [{ version: '2.16.0' }, 'healthy', 'Healthy', 'not supported on NATS 2.16.0'],
  [{ trusted_operators_jwt: ['jwt'] }, 'healthy', 'Healthy', 'not supported with JWT accounts'],
  [{ gateway: { name: 'db' } }, 'unknown', 'StoreUnsupported', 'superclusters are not supported'],
])('scan names the unsupported setup %j', async (varz, verdict, summary, cause) => {
  const { session, written } = await fakeNats({ varz });
  expect(await scan(session, {})).toBe(verdict);
  expect(written.out).toMatch(new RegExp(String.raw`^db +NATS .*${summary}.*\n\ndemo/db: .*${cause}`, 'm'));
});

test('a disabled monitor port is named', async () => {
  const { notes } = await reportOn({
    values: { merge: { http_port: undefined } },
    cluster: { pods: [() => [502, '']] },
  });
  expect(notes).toContain('set config.monitor.enabled to true');
});

describe('a stream that only a dead server holds', () => {
  const dead = { running: 2, streams: { HIDDEN: [2], SHOWN: [0, 1, 2] } };
  const hidden = 'may hold 1 stream that no responding member has: APP/HIDDEN.';

  test('is listed anonymously', async () => {
    const { notes } = await reportOn(dead);
    expect(notes).toContain(hidden);
    expect(notes).toMatch(/holds replicas of 1 stream: APP\/SHOWN\.\nDo not remove a dead member by hand/);
  });

  test('is unknown without a user of its account', async () =>
    expect((await reportOn({ ...dead, users })).notes).toMatch(/account APP cannot be listed.*--account-users-secret/));

  test.each([
    ['a flag', { accountUsersSecret: { flag: '--account-users-secret', name: 'users' } }, []],
    ['its RaftCluster', {}, [raftClusterOf('db')]],
  ])('is listed with the users of %s', async (_, flags, raftclusters) => {
    const { notes, written } = await reportOn(
      { ...dead, users, cluster: { objects: { secrets, raftclusters } } },
      flags,
    );
    expect(notes).toContain(hidden);
    expect(written.err).toContain('using the account users in Secret users.');
    expect(written.out + written.err).not.toContain('canary');
  });

  test('is not listed with the users of another store, nor by a scan without --use-secrets', async () => {
    const withCluster = (set: string) => ({ objects: { secrets, raftclusters: [raftClusterOf(set)] } });
    const other = await reportOn({ ...dead, users, cluster: withCluster('other') });
    const scanned = await fakeNats({ ...dead, users, cluster: { ...withCluster('db'), output: 'json' } });
    await scan(scanned.session, {});
    expect([...other.received, ...scanned.received].join()).toMatch(/^(?!.*canary)CONNECT/);
    expect(scanned.written.out).toContain('Pass --use-secrets');
  });

  test('is unknown if the Secret of the RaftCluster may not be read', async () => {
    const cluster = { objects: { secrets, raftclusters: [raftClusterOf('db')] }, forbidden: ['get secrets'] };
    expect((await reportOn({ ...dead, users, cluster })).notes).toContain('Missing permission: get secrets');
  });
});

describe('the preview', () => {
  test('passes if the pods that stop hold nothing', async () => {
    const { preview } = await reportOn({ members: 5, streams: { A: [0, 1, 2] } }, { replicas: 3 });
    expect(preview).toMatchObject({ verdict: 'healthy', summary: 'Scaling db to 3 keeps quorum.', streamsAtRisk: [] });
  });

  test('blames data and not quorum, names the streams, and gives the safe way', async () => {
    const streams = { ALONE: [4], HALTED: [0, 3, 4], KEPT: [0, 1, 2], SHORT: [0, 1, 3] };
    const cluster = { objects: { secrets, raftclusters: [raftClusterOf('db')] } };
    const { preview } = await reportOn({ members: 5, streams, cluster }, { replicas: 3 });
    expect(preview).toMatchObject({
      verdict: 'findings',
      summary: 'Scaling db to 3 keeps quorum, but puts data at risk.',
      minSafeReplicas: 5,
      minSafeCause: 'Pod db-4 holds streams.',
      streamsAtRisk: ['APP/ALONE', 'APP/HALTED', 'APP/SHORT'],
    });
    expect(preview?.notes.slice(-4, -1)).toEqual([
      '1 stream would have no running replica: APP/ALONE.',
      '1 stream would lose quorum: APP/HALTED.',
      expect.stringContaining(
        `kubectl patch raft main -n demo --field-manager=raft-manual --type=merge -p '{"spec":{"replicas":3}}'`,
      ),
    ]);
  });

  test('still reports a loss of quorum', async () => {
    const { preview } = await reportOn({ members: 5, streams: { A: [4] } }, { replicas: 2 });
    expect(preview?.summary).toBe('Scaling db to 2 loses quorum, and puts data at risk.');
  });

  test.each([
    [{ streams: { A: [4] }, varz: { version: '2.14.10' } }, 'That is blocked now. NATS 2.14.10 cannot evacuate'],
    [
      { streams: { A: [4] }, varz: { version: '2.10.27' } },
      `MOVE.APP.A' '{"server":"db-4"}'\`. The operator removes no`,
    ],
    [{ streams: { A: [0, 1, 2, 4] } }, '1 stream must first be lowered to 3 replicas: APP/A.'],
  ])('says what keeps the safe way from working with %j', async (nats, obstacle) => {
    const { preview } = await reportOn({ members: 5, ...nats }, { replicas: 3 });
    expect(preview?.notes).toContainEqual(expect.stringContaining(obstacle));
  });

  test.each([
    [44, true, /^There is room for planned scaling: db-2 .* could need 88 B of file storage/],
    [45, false, /^Planned scaling would not start\. .* could need 90 B .* Raise max_file_store to 100 B on db-2,/],
  ])('adds up two streams of %d bytes on the remaining server', async (bytes, fits, message) => {
    const { preview } = await reportOn({ members: 5, streams: { A: [0, 1, 3], B: [0, 1, 4] }, bytes }, { replicas: 3 });
    expect(preview?.notes).toContainEqual(expect.stringMatching(message));
    expect(preview?.room?.fits).toBe(fits);
    expect(preview?.room?.members[0]).toEqual({
      name: 'db-2',
      storage: 'file',
      neededBytes: 2 * bytes,
      limitBytes: 99,
    });
  });
});

describe('the commands that empty a server', () => {
  const names = ['$MQTT_sess', ...Array.from({ length: 41 }, (_, index) => `S${index + 10}`)];
  const streams = { ...Object.fromEntries(names.map((name) => [name, [0, 1, 4]])), LATER: [0, 1, 3] };
  const moves = names.map(
    (name) => `nats request '$JS.API.STREAM.PEER.EVACUATE.${name}' '{"peer":"${peerIdOf('db-4')}"}'`,
  );

  async function printed(nats: FakeNats, flags: StatusFlags = { replicas: 3 }) {
    const { session, written } = await fakeNats({ members: 5, streams, uniqueTag: 'az:', ...nats });
    await status({ ...session, isWide: true }, { kind: 'StatefulSet', names: ['db'] }, flags);
    return { text: written.out, commands: written.out.match(/(?<=^ +)nats .*/gm) ?? [] };
  }

  test('are all printed, each on its own line, for the server that stops first', async () => {
    const { text, commands } = await printed({});
    expect(commands).toEqual(moves);
    expect(text).toMatch(/To empty db-4 \S+ Move each stream yourself\.\s+As a user of account APP, run:\n/);
    expect(text).not.toContain('For all the commands');
  });

  test('are printed for a dead server with -o wide', async () =>
    expect((await printed({ running: 4 }, {})).commands).toEqual(moves));

  test('are those of the system user before 2.15', async () => {
    const { commands } = await printed({ varz: { version: '2.14.2' } });
    expect(commands).toEqual(names.map((name) => expect.stringContaining(`MOVE.APP.${name}' '{"server":"db-4"}'`)));
  });

  test('only change the retention while a move would lose messages', async () => {
    const { commands } = await printed({ settings: { retention: 'interest' } });
    expect(commands).toHaveLength(names.length);
    expect(commands[0]).toBe(`nats stream edit --retention=limits --force '$MQTT_sess'`);
  });

  test('are withheld while the streams do not fit', async () =>
    expect((await printed({ bytes: 3 })).commands).toEqual([]));
});

/** Calls `use` with the plugin's endpoints of all pods. */
async function connected<T>(nats: FakeNats, use: Parameters<typeof withNodes<T>>[2]) {
  const { session, received } = await fakeNats(nats);
  const { access, snapshot, context } = await inspectNamed(session, { named: ['db'], flags: {} });
  const [tunnels, pods] = [new Tunnels(session.forward), [...snapshot.pods.values()]];
  try {
    await tunnels.prepare(pods, 8222);
    return { result: await withNodes({ ...access, tunnels, clock: session.clock }, pods, use), received, context };
  } finally {
    tunnels.close();
  }
}

test('the connection of the plugin cannot carry a removal or an evacuation', async () => {
  expect(profiles.Nats.messaging?.readOnlySubjects.toSorted()).toEqual([
    '$JS.API.CONSUMER.NAMES.*',
    '$JS.API.STREAM.NAMES',
    '$SYS.REQ.USER.INFO',
  ]);
  const { result, received } = await connected({}, async ([node]) => {
    const admin = Object.assign({}, node, { session: { username: 'system', password: 'canary' } }) as never;
    return [
      await drivers.Nats.remove(admin, 'AAAAAAAA', () => true),
      await drivers.Nats.evacuate?.(admin, 'AAAAAAAA', () => true),
    ];
  });
  expect(result).toMatchObject([
    { kind: 'forbidden' },
    { message: 'the plugin does not publish to $JS.API.SERVER.EVACUATE' },
  ]);
  expect(received.filter((line) => line.startsWith('CONNECT'))).toHaveLength(2);
  expect(received.join()).not.toContain('PUB');
});

test('a restart warns of the R1 and R2 streams of its pods', async () => {
  const nats = { streams: { R1: [0], R2: [0, 1], R3: [0, 1, 2] } };
  const { result, context } = await connected(nats, async (nodes) => drivers.Nats.readReplicas?.(nodes));
  const warning = (uids: readonly string[], replicaPlacement = result) =>
    streamWarnings(new Set(uids), { ...context, facts: { ...context.facts, replicaPlacement } }).join('\n');
  expect(warning(['db-0', 'db-1'])).toMatch(/will pause .* 2 streams: APP\/R1, APP\/R2\.$/);
  expect(warning(['db-2'])).toBe('');
  expect(warning(['db-2'], { kind: 'unknown', cause: 'no leader' })).toMatch(
    /any streams with one or two replicas.*\n.*any streams with max_age/,
  );
});

test('the plan of a restart names every stream that may lose messages that never expire', async () => {
  const streams = Object.fromEntries(['A', 'B', 'C', 'D'].map((name) => [name, [0, 1, 2]]));
  const { result, context } = await connected(
    { streams, settings: { max_age: 1e9, allow_msg_ttl: true } },
    async (nodes) => drivers.Nats.readReplicas?.(nodes),
  );
  expect(
    streamWarnings(new Set(['db-1']), { ...context, facts: { ...context.facts, replicaPlacement: result } }),
  ).toEqual([expect.stringMatching(/"Nats-TTL: never".* 4 streams: APP\/A, APP\/B, APP\/C, APP\/D\.$/)]);
});
