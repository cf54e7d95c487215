import { describe, expect, test } from '@jest/globals';

import type { Session } from '../../../src/cli/kube/session.ts';
import { OperationLease } from '../../../src/cli/operation/lease.ts';
import { render } from '../../../src/api/advice/message.ts';
import { Restarter } from '../../../src/cli/restart/restarter.ts';
import type { RestarterOptions } from '../../../src/cli/restart/restarter.ts';
import type { Poll } from '../../../src/cli/operation/store.ts';
import type { CachedSet } from '../../../src/controller/cache/projections.ts';
import { projectPod } from '../../../src/controller/cache/projections.ts';
import { KubeError } from '../../../src/kube/kube-error.ts';
import { assess } from '../../../src/membership/assess/assess.ts';
import { cluster } from '../../membership/cluster.ts';
import { deletingPvc } from '../../membership/storage.ts';
import { screen } from '../report/screen.ts';

interface Lease {
  readonly metadata: { readonly resourceVersion?: string | undefined; readonly annotations?: object };
  readonly spec?: { readonly holderIdentity?: string | null };
}

const all = ['arc-0', 'arc-1', 'arc-2'];
const uids = all.map((pod) => `${pod}-uid`);
const set = { namespace: 'db', name: 'arc', uid: 'set', revision: 'old' } as CachedSet;
const status = (code: number, message = 'refused') =>
  KubeError.fromStatusObject({ kind: 'Status', code, message }, 'POST');

/** Three voters whose pods return at once, and an API server with one Lease. */
class Harness {
  readonly world = cluster()
    .set('arc', { revision: 'old', claims: ['data'] })
    .voters(3);
  readonly calls: string[] = [];
  readonly interruption = new AbortController();
  /** As the API server lists them. */
  readonly pods = new Map<string, object>();
  lease: Lease | undefined;
  /** The errors of the next evictions. */
  failures: KubeError[] = [];
  onSleep = (): unknown => undefined;
  #version = 0;

  readonly session = {
    namespace: 'db',
    terminal: screen().terminal,
    clock: {
      now: () => this.world.now(),
      sleep: async (delay: number, signal: AbortSignal) => {
        this.world.after(delay);
        await this.onSleep();
        signal.throwIfAborted();
      },
    },
    api: {
      find: async () => this.lease,
      create: async (_: unknown, lease: Lease) => this.#write(lease),
      patch: async (_: unknown, __: unknown, patch: Lease) => this.#write(patch),
      delete: async () => (this.lease = undefined),
      evict: async ({ name, uid }: { name: string; uid: string }) => {
        this.calls.push(`evict ${uid}`);
        const failure = this.failures.shift();
        if (failure) throw failure;
        this.world.pod(name, { uid: 'replaced' });
      },
    },
  } as unknown as Session;

  readonly store: RestarterOptions['store'] = {
    poll: async () => {
      this.calls.push('poll');
      const snapshot = { namespace: 'db', sets: new Map([['arc', set]]), pods: this.pods };
      return { snapshot, cluster: assess(this.world.context()), unreached: new Map(), age: () => 0 } as unknown as Poll;
    },
    withData: async (poll) => poll,
    isUnchanged: async () => true,
    transfer: async () => ({ kind: 'failed', message: 'HTTP 500' }),
  };

  /** Runs `effect` while the data is read, after the poll. */
  async runWith(effect: () => unknown): Promise<void> {
    return this.run({
      withData: async () => {
        effect();
        return this.store.poll();
      },
    });
  }

  get evictions(): readonly string[] {
    return this.calls.filter((call) => call !== 'poll');
  }

  async run(store: Partial<RestarterOptions['store']> = {}, options: Partial<RestarterOptions> = {}): Promise<void> {
    return new Restarter({
      session: this.session,
      store: { ...this.store, ...store },
      leases: [new OperationLease(this.session, set)],
      selection: { scope: all, selected: new Set(uids), pods: [], progress: new Map([['arc', uids]]) },
      timeout: 60_000,
      interrupted: this.interruption.signal,
      log: () => {},
      ...options,
    }).run();
  }

  #write({ metadata, spec }: Lease): void {
    if (metadata.resourceVersion !== this.lease?.metadata.resourceVersion) throw status(409);
    const annotations = { ...this.lease?.metadata.annotations, ...metadata.annotations };
    this.lease = { metadata: { annotations, resourceVersion: `${++this.#version}` }, ...(spec && { spec }) };
  }
}

test('each eviction follows its own poll, a refused one too', async () => {
  const harness = new Harness();
  harness.failures = [status(429)];
  await harness.run();
  expect(harness.calls).toEqual([...[2, 2, 1, 0].flatMap((ordinal) => ['poll', `evict arc-${ordinal}-uid`]), 'poll']);
  expect(harness.lease).toBeUndefined();
});

describe('nothing is evicted', () => {
  test.each<[string, (harness: Harness) => Promise<void>, string]>([
    [
      'if a pod changed during the poll',
      async (harness) => harness.run({ isUnchanged: async () => false }),
      'A pod changed',
    ],
    [
      'if the pods cannot be read again',
      async (harness) => harness.run({ isUnchanged: async () => Promise.reject(status(503)) }),
      'Timed out. POST: 503',
    ],
    [
      'on old responses',
      async (harness) => harness.run({ poll: async () => ({ ...(await harness.store.poll()), age: () => 10_001 }) }),
      'took more than 10s',
    ],
    [
      'if the data would not survive',
      async (harness) => harness.runWith(() => harness.world.storage.set('arc-0', deletingPvc('arc-0'))),
      'PVC data-arc-0 is being deleted',
    ],
    [
      'after an interruption during the poll',
      async (harness) => harness.runWith(() => harness.interruption.abort()),
      'Interrupted.',
    ],
    [
      'once the Lease is lost',
      async (harness) => harness.runWith(() => (harness.lease = undefined)),
      'Another restart',
    ],
  ])('%s', async (_, run, message) => {
    const harness = new Harness();
    await expect(run(harness)).rejects.toThrow(message);
    expect(harness.evictions).toEqual([]);
  });
});

test('a pod that left a store which readmits it is expected to join by itself', async () => {
  const harness = new Harness();
  harness.onSleep = () => harness.world.notMember('arc-2');
  await expect(harness.run()).rejects.toThrow('Timed out. Pod arc-2 is not a member now, and should join by itself.');
  expect(harness.evictions).toEqual(['evict arc-2-uid']);
});

test('a failed poll restarts the wait for a broken pod', async () => {
  const harness = new Harness();
  harness.world.hangs('arc-1');
  let polls = 0;
  const poll = async () => (++polls % 15 === 0 ? Promise.reject(status(503)) : harness.store.poll());
  await expect(harness.run({ poll })).rejects.toThrow('Timed out.');
  expect(harness.evictions).toEqual([]);
});

test('a leader that fails to transfer leadership is not evicted', async () => {
  const harness = new Harness();
  const { environment } = harness.world;
  harness.world.environment = { ...environment, traits: { ...environment.traits, transfersLeadership: true } };
  await expect(harness.run()).rejects.toThrow('Pod arc-0 is still the leader');
  expect(harness.evictions).toEqual(['evict arc-2-uid', 'evict arc-1-uid']);
});

test('an interrupted restart frees the Lease, and keeps its progress for the same template', async () => {
  const harness = new Harness();
  harness.onSleep = () => harness.interruption.abort();
  await expect(harness.run()).rejects.toThrow('Interrupted.');
  expect(await new OperationLease(harness.session, set).read()).toEqual({
    isHeld: false,
    unfinished: { pods: uids, stoppedAt: expect.closeTo(harness.world.now().wall - 1500, -3) },
  });
  expect((await new OperationLease(harness.session, { ...set, revision: 'new' }).read()).unfinished).toBeUndefined();
});

test('after an eviction with an unknown outcome, the next restart waits for the Lease to expire', async () => {
  const harness = new Harness();
  harness.failures = [status(504)];
  await expect(harness.run()).rejects.toThrow('no known outcome');
  const since = harness.world.monotonic;
  const waited: number[] = [];
  await harness.runWith(() => waited.push(harness.world.monotonic - since));
  expect(waited[0]).toBe(90_000);
});

test('a second restart is refused while the first renews the Lease', async () => {
  const harness = new Harness();
  const first = new OperationLease(harness.session, set);
  await first.acquire(harness.interruption.signal);
  harness.onSleep = async () => first.renew();
  await expect(harness.run()).rejects.toThrow('Another restart or replacement of StatefulSet arc is running');
  expect(harness.calls).toEqual([]);
  await expect(first.renew()).resolves.toBeUndefined();
});

test.each([
  [500, 'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.'],
  [500, 'Internal error occurred: failed calling webhook "a.example.com"'],
  [422, 'denied request: change freeze'],
])('an eviction that is refused with %d "%s" reports that, and frees the Lease', async (code, message) => {
  const harness = new Harness();
  harness.failures = [status(code, message)];
  await expect(harness.run()).rejects.toThrow(`Pod arc-2 was not evicted. POST: ${code} ${message}`);
  expect((await new OperationLease(harness.session, set).read()).isHeld).toBe(false);
});

/** The log of a restart in which arc-2 takes this many milliseconds to return. */
async function logOfRestart(downtime: number, pod: object, harness = new Harness()): Promise<readonly string[]> {
  const lines: string[] = [];
  const { world } = harness;
  const returnsAt = world.monotonic + downtime;
  harness.pods.set('arc-2', { name: 'arc-2', namespace: 'db', ownerName: 'arc', revision: 'old', ...pod });
  harness.onSleep = () => world.pod('arc-2', { uid: 'replaced', ready: world.monotonic >= returnsAt });
  await harness.run({}, { timeout: Infinity, log: (line) => lines.push(render(line)) });
  return lines;
}

function waitingFor(reason: string) {
  const given = { status: { containerStatuses: [{ name: 'arc', state: { waiting: { reason } } }] } };
  const { stopped, problem, containers } = projectPod({
    metadata: { name: 'arc-2', uid: 'arc-2', resourceVersion: '1' },
    ...given,
  });
  return { ...given, stopped, problem, containers };
}

test('a normal restart counts its steps, and gives no advice', async () => {
  expect(await logOfRestart(10_000, waitingFor('ContainerCreating'))).toEqual([
    'Step 1 of 3: Evicted pod arc-2.',
    'Waiting: Pod arc-2 is not Ready yet.',
    'Step 2 of 3: Evicted pod arc-1.',
    'Step 3 of 3: Evicted pod arc-0.',
  ]);
});

test.each([
  [
    'a failure at once',
    10_000,
    waitingFor('ErrImagePull'),
    /arc cannot start \(ErrImagePull\)\. .* pod arc-2 -n db`\.$/,
  ],
  ['a slow start after a minute', 70_000, waitingFor('ContainerCreating'), /not started yet\. For details, .*`\.$/],
])('a restart explains %s', async (_, downtime, pod, cause) => {
  expect((await logOfRestart(downtime, pod)).at(-3)).toMatch(cause);
});

test('a revert is advised only for a pod that fails on a new template', async () => {
  const harness = new Harness();
  harness.pods.set('arc-0', { name: 'arc-0', ownerName: 'arc', revision: 'older' });
  const lines = await logOfRestart(10_000, waitingFor('ErrImagePull'), harness);
  expect(lines[1]).toMatch(/ErrImagePull.* If the new template is the cause, revert it\.$/);
});
