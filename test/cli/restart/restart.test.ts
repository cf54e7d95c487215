import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { Duplex } from 'node:stream';
import { setImmediate } from 'node:timers/promises';

import { describe, expect, test } from '@jest/globals';

import { restart } from '../../../src/cli/commands/restart.ts';
import type { RestartFlags } from '../../../src/cli/commands/restart.ts';
import { Tunnel } from '../../../src/cli/kube/port-forward.ts';
import type { Session } from '../../../src/cli/kube/session.ts';
import { createClock } from '../../../src/ports/clock.ts';
import { screen } from '../report/screen.ts';

const ordinals = [0, 1, 2];
const container = {
  name: 'etcd',
  image: 'etcd',
  command: ['etcd', '--data-dir=/data'],
  volumeMounts: [{ name: 'data', mountPath: '/data' }],
};
const metadataOf = (name: string, uid = name) => ({ name, uid, namespace: 'db', resourceVersion: '1' });

const forwardTo = (peer: Duplex) => (chunk: Buffer, _: BufferEncoding, done: () => void) =>
  void globalThis.setImmediate(() => {
    peer.push(chunk);
    done();
  });

/** Three etcd pods that return as soon as they are evicted, behind an API server without the operator. */
class FakeCluster {
  /** Evictions and leadership transfers. */
  readonly changes: string[] = [];
  leader = 2;
  generation = 1;
  /** Milliseconds by which the wall clock is ahead. */
  elapsed = 0;
  /** The command of the running pods' preStop hook. */
  preStop: readonly string[] | undefined;
  /** The ordinal of a pod whose member was removed, and which no longer starts. */
  removed: number | undefined;
  lease: { readonly metadata: { readonly annotations?: object } } | undefined;
  onEviction: (interruption: AbortController) => unknown = () => undefined;

  async restart(flags: RestartFlags, reply?: string) {
    const { terminal, written } = screen();
    const interruption = new AbortController();
    const real = createClock();
    const clock = createClock();
    clock.now = () => ({ ...real.now(), wall: real.now().wall + this.elapsed });
    clock.sleep = async (_, signal) => setImmediate().then(() => signal?.throwIfAborted());
    const write = ({ metadata, ...rest }: NonNullable<FakeCluster['lease']>): void => {
      const annotations = { ...this.lease?.metadata.annotations, ...metadata.annotations };
      this.lease = { ...rest, metadata: { annotations } };
    };
    const api = {
      serves: async () => false,
      allows: async () => true,
      list: async ({ plural }: { plural: string }) => (plural === 'pods' ? this.#pods() : [this.#set()]),
      get: async () => ({ metadata: { ...metadataOf('pvc'), creationTimestamp: '2020-01-01T00:00:00Z' } }),
      find: async ({ plural }: { plural: string }) => (plural === 'leases' ? this.lease : api.get()),
      create: async (_: unknown, lease: never) => write(lease),
      patch: async (_: unknown, __: unknown, patch: never) => write(patch),
      delete: async () => (this.lease = undefined),
      evict: async ({ uid }: { uid: string }) => {
        this.changes.push(`evict ${uid}`);
        this.onEviction(interruption);
      },
    };
    const session = {
      api,
      terminal,
      clock,
      namespace: 'db',
      forward: async ({ pod }: { pod: string }) => this.#tunnel(Number(pod.at(-1))),
      prompt: reply === undefined ? undefined : async () => reply,
      interruption: () => interruption.signal,
    } as unknown as Session;
    return { verdict: await restart(session, { kind: 'StatefulSet', names: ['db'] }, flags), ...written };
  }

  #set() {
    const template = { spec: { containers: [container] } };
    return {
      metadata: { ...metadataOf('db'), generation: this.generation },
      spec: { replicas: 3, template, volumeClaimTemplates: [{ metadata: { name: 'data' } }] },
      status: { observedGeneration: this.generation, replicas: 3, updateRevision: 'one' },
    };
  }

  #pods() {
    return ordinals.map((ordinal) => {
      const name = `db-${ordinal}`;
      return {
        metadata: {
          ...metadataOf(name, this.#uidOf(name)),
          labels: { 'controller-revision-hash': 'one' },
          ownerReferences: [{ kind: 'StatefulSet', name: 'db', uid: 'db', controller: true }],
        },
        spec: {
          containers: [{ ...container, lifecycle: this.preStop && { preStop: { exec: { command: this.preStop } } } }],
          volumes: [{ name: 'data', persistentVolumeClaim: { claimName: `data-${name}` } }],
        },
        status: { phase: 'Running', podIP: `127.0.0.${ordinal + 1}`, conditions: [{ type: 'Ready', status: 'True' }] },
      };
    });
  }

  #uidOf(uid: string): string {
    return this.changes.includes(`evict ${uid}`) ? this.#uidOf(`new-${uid}`) : uid;
  }

  #tunnel(ordinal: number): Tunnel {
    const tunnel = new Tunnel();
    const socket = new Duplex({
      read: () => {},
      write: forwardTo(tunnel),
    });
    tunnel._write = forwardTo(socket);
    tunnel.on('close', () => socket.destroy());
    createServer((request, response) => {
      void json(request).then(
        (body) => response.end(JSON.stringify(this.#respond(ordinal, String(request.url), body))),
        () => response.end(),
      );
    }).emit('connection', socket);
    return tunnel;
  }

  #respond(ordinal: number, path: string, body: unknown): object {
    if (ordinal === this.removed) return {};
    if (path.endsWith('/transfer-leadership')) {
      this.leader = Number((body as { targetID: string }).targetID) - 1;
      this.changes.push(`transfer from db-${ordinal} to db-${this.leader}`);
    }
    const term = `${2 + this.changes.filter((change) => change.startsWith('transfer')).length}`;
    return {
      header: { cluster_id: '9', member_id: `${ordinal + 1}`, raft_term: term, revision: '5' },
      version: '3.6.0',
      leader: `${this.leader + 1}`,
      raftTerm: term,
      raftIndex: '20',
      raftAppliedIndex: '20',
      hash: 1,
      members: ordinals
        .filter((each) => each !== this.removed)
        .map((each) => ({
          ID: `${each + 1}`,
          name: `db-${each}`,
          peerURLs: [`http://db-${each}:2380`],
        })),
    };
  }
}

const fullRestart = ['evict db-1', 'evict db-0', 'transfer from db-2 to db-0', 'evict db-2'];

test('a confirmed restart evicts the followers, transfers leadership, and evicts the former leader', async () => {
  const cluster = new FakeCluster();
  expect(await cluster.restart({}, 'y')).toMatchObject({ verdict: 'healthy', err: '' });
  expect([cluster.changes, cluster.lease]).toEqual([fullRestart, undefined]);
});

test('a second run continues an interrupted restart', async () => {
  const cluster = new FakeCluster();
  cluster.onEviction = (interruption) => interruption.abort();
  expect(await cluster.restart({ yes: true })).toMatchObject({
    verdict: 'unknown',
    err: expect.stringContaining('Interrupted. Evicted so far: db-1.'),
  });
  cluster.onEviction = () => undefined;
  expect((await cluster.restart({ dryRun: true, startOver: true })).out).toContain('db-1');
  expect(await cluster.restart({ yes: true })).toMatchObject({
    verdict: 'healthy',
    out: expect.stringMatching(/^Continuing/),
  });
  expect(cluster.changes).toEqual(fullRestart);
});

/** A restart that was interrupted after this many evictions. */
async function interruptedAfter(evictions: number): Promise<FakeCluster> {
  const cluster = new FakeCluster();
  let count = 0;
  cluster.onEviction = (interruption) => ++count === evictions && interruption.abort();
  await cluster.restart({ yes: true });
  return cluster;
}

const hour = 3_600_000;

test.each([
  ['months ago, after its last eviction', 3, 2000 * hour],
  ['two hours ago, after its first eviction', 1, 2 * hour],
  ['at a time in the future', 1, -2 * hour],
])('a restart that stopped %s is not continued', async (_, evictions, elapsed) => {
  const cluster = await interruptedAfter(evictions);
  cluster.elapsed = elapsed;
  const before = cluster.changes.length;
  const { verdict, out } = await cluster.restart({ yes: true });
  expect([verdict, out]).toEqual(['healthy', expect.stringMatching(/^An unfinished restart .* is not continued/)]);
  expect(cluster.changes.slice(before).filter((change) => change.startsWith('evict'))).toHaveLength(3);
});

test('progress without a time is not continued', async () => {
  const cluster = new FakeCluster();
  cluster.lease = { metadata: { annotations: { 'raftcluster.dev/restart': 'db,one,gone' } } };
  await cluster.restart({ yes: true });
  expect(cluster.changes).toEqual(fullRestart);
});

test('a restart of one pod does not refresh the progress of an earlier restart', async () => {
  const cluster = await interruptedAfter(1);
  cluster.elapsed = 2 * hour;
  await cluster.restart({ yes: true, pod: 'db-0' });
  expect((await cluster.restart({ dryRun: true })).out).toMatch(/db-1 +follower/);
});

test('a continued restart names the pods that it skips', async () => {
  const cluster = await interruptedAfter(3);
  const { out } = await cluster.restart({ yes: true });
  expect(out).toMatch(/^Continuing the restart that stopped at 20\S+Z\. Already replaced: db-0, db-1, db-2\./);
  expect(out).toContain('Done.');
});

describe('a preStop hook that removes its member', () => {
  const named = 'The preStop hook of container etcd runs `member remove`';
  const hooked = () =>
    Object.assign(new FakeCluster(), { preStop: ['sh', '-c', 'etcdctl --user=root:hunter2 member remove $ID'] });

  test.each([{ yes: true }, { dryRun: true }] as const)('is named in the plan, and refuses %j', async (flags) => {
    const cluster = hooked();
    const { verdict, out, err } = await cluster.restart(flags);
    expect([verdict, cluster.changes, cluster.lease]).toEqual(['findings', [], undefined]);
    expect([out, err]).toEqual([expect.stringContaining(named), expect.stringContaining('--allow-prestop-hook')]);
    expect(out + err).not.toContain('hunter2');
  });

  test.each([
    [{}, 'y', fullRestart],
    [{}, 'n', []],
    [{ yes: true, allowPrestopHook: true }, undefined, fullRestart],
  ] as const)('with %j and the reply %s causes %j', async (flags, reply, changes) => {
    const cluster = hooked();
    expect((await cluster.restart(flags, reply)).out).toContain(named);
    expect(cluster.changes).toEqual(changes);
  });

  test('ends the restart with the way back for the pod, also in a second run', async () => {
    const cluster = hooked();
    cluster.onEviction = () => (cluster.removed = 1);
    for (const _ of ['first', 'second']) {
      const { verdict, err } = await cluster.restart({ yes: true, allowPrestopHook: true, timeout: 1 });
      expect([verdict, cluster.changes]).toEqual(['findings', ['evict db-1']]);
      expect(err).toMatch(/Pod db-1 is no longer a member.*docs\/guides\/replace-member\.md/);
      expect(err).not.toMatch(/Run the same command again|revert the template/);
    }
  });
});

test('a change of the StatefulSet stops the restart', async () => {
  const cluster = new FakeCluster();
  cluster.onEviction = () => cluster.generation++;
  expect(await cluster.restart({ yes: true })).toMatchObject({
    verdict: 'findings',
    err: expect.stringContaining('was changed'),
  });
  expect(cluster.changes).toEqual(['evict db-1']);
});

test('a dry run, a declined plan and a missing terminal change nothing', async () => {
  const cluster = new FakeCluster();
  expect(await cluster.restart({ dryRun: true })).toMatchObject({
    verdict: 'healthy',
    out: expect.stringMatching(/1 +db-1 +follower +no\n2 +db-0 +follower +no\n3 +db-2 +leader +no\n/),
  });
  for (const reply of ['', 'n', 'yes?']) expect((await cluster.restart({}, reply)).verdict).toBe('findings');
  await expect(cluster.restart({})).rejects.toThrow('Pass --yes');
  expect([cluster.changes, cluster.lease]).toEqual([[], undefined]);
});
