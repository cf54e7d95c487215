import { describe, expect, jest, test } from '@jest/globals';

import type { StatusFlags } from '../../../src/cli/commands/status.ts';
import type { Workload } from '../../../src/cli/discover/workloads.ts';
import { procedures } from '../../../src/cli/replace/plan/procedures.ts';
import type { Replacement } from '../../../src/cli/replace/plan/preview.ts';
import type { PodToReplace } from '../../../src/cli/replace/read/subject.ts';
import { Container } from '../../../src/controller/observe/container.ts';
import { fakeCluster } from '../fakes/fake-cluster.ts';
import type { Responder } from '../fakes/fake-cluster.ts';
import { fakeNats } from '../fakes/fake-nats.ts';
import type { FakeNats } from '../fakes/fake-nats.ts';
import { chartPod } from '../fakes/nats-chart.ts';
import { previewIn } from './fake-etcd.ts';
import { store as put } from './world/api-server.ts';
import { leftoversIn } from './world/outcome.ts';
import { World } from './world/world.ts';

describe('NATS', () => {
  async function nats(store: FakeNats, flags: StatusFlags = {}): Promise<Replacement> {
    const volumes = [
      ...chartPod({}).volumes.filter(({ name }) => name !== 'nats-js'),
      { name: 'nats-js', emptyDir: {} },
    ];
    const ready = { phase: 'Running', podIP: '127.0.0.1', conditions: [{ type: 'Ready', status: 'True' }] };
    const fake = await fakeNats({ ...store, cluster: { output: 'json', volumes, podStatuses: [ready, ready, ready] } });
    jest.spyOn(fake.session.clock, 'sleep').mockResolvedValue();
    return previewIn(fake, { replace: 'db-2', ...flags });
  }

  test('a stream with one replica is named, and its loss can be accepted', async () => {
    const store = { streams: { ONLY: [2], SAFE: [0, 1, 2] } };
    const losses = [expect.stringMatching(/may not get back .*: APP.ONLY\.$/)];
    expect(await nats(store)).toMatchObject({ verdict: 'findings', losses, commands: [] });
    const accepted = await nats(store, { acceptDataLoss: true });
    expect(accepted).toMatchObject({ verdict: 'healthy', summary: expect.stringContaining('may lose data'), losses });
    expect(accepted.commands[0]).toContain('--pod=db-2 --accept-data-loss --yes');
  });

  test('a fuller copy is kept, and the short one may be replaced', async () => {
    const store = { streams: { A: [0, 1, 2] } };
    const losses = [expect.stringMatching(/db-2 has messages that db-0 lacks.*APP.A\. Repair the copy on db-0/)];
    expect(await nats({ ...store, messages: [71, 100, 100] })).toMatchObject({
      verdict: 'findings',
      losses,
      commands: [],
    });
    expect(await nats({ ...store, messages: [100, 100, 71] })).toMatchObject({
      summary: 'Replacing db-2 is safe now.',
    });
  });

  test('a stream whose copies cannot be compared is named, and holds nothing', async () => {
    const store = { streams: { JOBS: [0, 1, 2] }, settings: { retention: 'workqueue' } };
    const { verdict, notes } = await nats({ ...store, messages: [71, 100, 100] });
    expect(verdict).toBe('healthy');
    expect(notes.join('\n')).toMatch(/Not verified: .* every message of APP.JOBS\./);
    expect(notes.join('\n')).not.toContain('all committed data');
    expect((await nats(store)).notes.join('\n')).toMatch(/^(?!.*Not verified).*all committed data/s);
  });

  test.each([
    ['/data/jetstream', 'healthy'],
    ['/tmp/nats/jetstream', 'unknown'],
  ])('a server that reports the directory %s is %s', async (storeDir, verdict) => {
    const replacement = await nats({ streams: { SAFE: [0, 1, 2] }, storeDir }, { acceptDataLoss: true });
    expect(replacement.verdict).toBe(verdict);
    expect(replacement.notes.join().includes('keeps its data in /tmp/nats, which is not on')).toBe(
      verdict === 'unknown',
    );
  });

  test('no flag accepts a replica that is only behind', async () => {
    const replacement = await nats({ streams: { SAFE: [0, 1, 2] }, lagging: [1] }, { acceptDataLoss: true });
    expect(replacement).toMatchObject({ verdict: 'findings', notes: [expect.stringContaining('db-1')], commands: [] });
  });
});

test('a Vault pod that comes back sealed ends the command with how to unseal it', async () => {
  const containers = [{ name: 'vault', image: 'hashicorp/vault', args: ['server'] }];
  const servers = [
    { node_id: 'db-0', address: 'db-0.db:8201', leader: true, voter: true },
    { node_id: 'db-1', address: 'db-1.db:8201', leader: false, voter: false },
  ];
  let index = 9;
  const active: Responder = (path) => {
    if (path.endsWith('autopilot/state')) return [404, { errors: [] }];
    if (path.endsWith('renew-self')) index++;
    const leader = { is_self: true, active_time: 't', raft_committed_index: index, raft_applied_index: index };
    return [200, { cluster_id: 'c', version: '2.0.1', ...leader, data: { config: { servers } } }];
  };
  const sealed: Responder = (path) =>
    path.endsWith('health') ? [503, { sealed: true }] : [200, { storage_type: 'raft' }];
  const { forward } = (await fakeCluster({ containers, pods: [active, sealed] })).session;
  const world = World.of({ replicas: 2, damaged: ['db-1'], otherStore: { containers } });
  Object.assign(put(world.state, 'secrets', 'token', { spec: {} }), { data: { token: btoa('canary') } });
  const flags = { yes: true, tokenSecret: { flag: '--token-secret', name: 'token' } } as const;
  for (let run = 0; run < 2; run++) {
    const { verdict, err, out } = await world.replace('db-1', flags, { forward });
    expect({ verdict, err }).toEqual({
      verdict: 'findings',
      err: expect.stringMatching(/Pod db-1 has an empty volume, and is not unsealed\.[^]*db-1 .*vault operator unseal/),
    });
    expect(out).toContain('The old data is on PersistentVolume pv-db-1.');
  }
  expect([world.state.newVolumes, leftoversIn(world)]).toEqual([['db-1'], ['Lease']]);
});

function subjectWith(args: readonly string[], seeds: readonly string[] = [], scriptJoins = false): PodToReplace {
  const workload = {
    container: new Container({ args }, {}),
    hints: {},
    set: { name: 'db', start: 0, replicas: 3, seeds },
  } as unknown as Workload;
  return {
    workload,
    pod: { name: 'db-0', namespace: 'demo' },
    assumed: [],
    request: { store: ['sts/db'], pods: ['db-0'], scriptJoins },
    inspection: { discovered: { group: [workload] } },
  } as unknown as PodToReplace;
}

test.each([
  [['-bootstrap-expect=3', '-disco-mode=dns'], undefined],
  [['-join=db:4002'], undefined],
  [['-bootstrap-expect=1', '-join=db:4002'], 'findings'],
  [['-bootstrap-expect=$(COUNT)', '-join=db:4002'], 'unknown'],
  [['sh', '-c', '[ $N = 0 ] && exec rqlited; exec rqlited -join=db-0:4002'], 'unknown'],
  [[], 'unknown'],
])('an empty rqlite pod with %j has the objection %s', (args, verdict) => {
  expect(Reflect.get(procedures.Rqlite(subjectWith(args)), 'verdict')).toBe(verdict);
});

test('the first writer of Arc needs another seed, and may bootstrap even then', () => {
  expect(procedures.Arc(subjectWith([], ['db-0.db:9100']))).toMatchObject({ verdict: 'findings' });
  expect(procedures.Arc(subjectWith([], ['db-0.db:9100', 'db-1.db:9100']))).toMatchObject({
    losses: [expect.stringContaining('second cluster')],
  });
});

test.each([
  ['Arc', []],
  ['Arc', ['$(ARC_CLUSTER_SEEDS)']],
  ['Rqlite', []],
] as const)('%s with the seeds %j and no flags needs the statement of the user', (store, seeds) => {
  expect(procedures[store](subjectWith([], seeds))).toMatchObject({ verdict: 'unknown' });
  expect(procedures[store](subjectWith([], seeds, true))).toMatchObject({ joins: { kind: 'vouched' } });
});

test('Weaviate is refused', () => {
  expect(procedures.Weaviate(subjectWith([]))).toMatchObject({ verdict: 'unknown' });
});
