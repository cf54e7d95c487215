import { describe, expect, test } from '@jest/globals';

import type { Restart } from '../../../../../src/membership/plan/disruption/restart/request.ts';
import type { Cluster } from '../../../cluster.ts';
import { deletingPvc, withoutPvc } from '../../../storage.ts';
import { all, failure, stop, stray } from '../guarded.ts';
import type { Change } from '../guarded.ts';
import { operator, outcome, plan, replaced, store, withStorage } from '../restarting.ts';

describe('the order', () => {
  test('ends with a primary that is not the leader', () => {
    const world = store().responds('arc-0', { primaryId: 'arc-2' });
    expect(plan(world).order).toEqual([
      { pod: 'arc-1', role: 'follower' },
      { pod: 'arc-0', role: 'leader' },
      { pod: 'arc-2', role: 'follower', primary: true },
    ]);
    expect(outcome(world)).toBe('evict arc-1-uid after 0s');
    expect(outcome(world.pod('arc-1', replaced))).toBe('evict arc-0-uid after 0s');
  });

  test('is broken pods, followers, then the leader', () => {
    const world = stop(store(5, {}, true).leader('arc-4'), 'arc-1');
    expect(plan(world).order.map(({ pod, role }) => `${pod} ${role}`)).toEqual([
      'arc-1 broken',
      'arc-3 follower',
      'arc-2 follower',
      'arc-0 follower',
      'arc-4 leader',
    ]);
    expect(outcome(world)).toBe('evict arc-1-uid after 30s');
  });

  test.each([
    [true, 'transfer from arc-2'],
    [false, 'evict arc-2-uid after 0s'],
  ])('ends with the leader (transfer: %s)', (transfers, last) => {
    const world = store(3, {}, transfers).leader('arc-2');
    expect(outcome(world)).toBe('evict arc-1-uid after 0s');
    expect(outcome(world.pod('arc-1', replaced))).toBe('evict arc-0-uid after 0s');
    expect(outcome(world.pod('arc-0', replaced))).toBe(last);
    expect(outcome(world.pod('arc-2', replaced))).toBe('done');
  });

  test('includes live non-voters, which are not broken', () => {
    const world = store().set('read', { replicas: 1, revision: 'old' }).member('read-0', 'Nonvoter');
    expect(plan(world, { scope: ['read-0'] })).toMatchObject({
      order: [{ role: 'non-voter' }],
      next: { pod: 'read-0' },
    });
    expect(outcome(world.pod('read-0', replaced), { scope: ['read-0'] })).toBe('done');
  });
});

describe('the previous pod is awaited, although another voter could be spared', () => {
  test.each<[string, Change, string]>([
    ['terminating', (world) => world.terminating('arc-4'), 'is not Ready yet'],
    ['missing', (world) => world.pod('arc-4', 'absent'), 'is not Ready yet'],
    [
      'sealed',
      (world) => world.pod('arc-4', { ...replaced, ready: false }).responds('arc-4', failure('sealed')),
      'is sealed. Unseal it.',
    ],
    ['sealed but Ready', (world) => world.pod('arc-4', replaced).responds('arc-4', failure('sealed')), 'is sealed.'],
    ['Ready but silent', (world) => world.pod('arc-4', replaced).hangs('arc-4'), 'is not a live member yet'],
    ['a learner', (world) => world.pod('arc-4', replaced).member('arc-4', 'Nonvoter'), 'is not a voter yet'],
  ])('if it is %s', (_, change, message) => {
    for (const isNextBroken of [false, true]) {
      const world = store(7, { isParallel: true });
      world.environment = { ...world.environment, traits: { ...world.environment.traits, promotesLearners: true } };
      change(isNextBroken ? stop(world, 'arc-2') : world);
      expect(outcome(world)).toContain(`waiting: Pod arc-4 ${message}`);
    }
  });

  test('and so is a pod that is not restarted, without advice about the template', () => {
    expect(plan(stop(store(5), 'arc-4'), { scope: ['arc-1'] }).next).toEqual({
      kind: 'waiting',
      message: 'Pod arc-4 is not Ready yet.',
      pod: 'arc-4',
    });
  });

  test('unless OrderedReady keeps it missing until a broken pod is replaced', () => {
    expect(outcome(store(5).pod('arc-4', 'absent'))).toContain('Pod arc-4 is not Ready');
    expect(outcome(stop(store(5), 'arc-1').pod('arc-4', 'absent'))).toBe('evict arc-1-uid after 30s');
  });

  test('unless it needs the next broken pod for a quorum', () => {
    const world = store(3, { isParallel: true })
      .leader(undefined)
      .pod('arc-0', { ...replaced, ready: false });
    expect(outcome(stop(stop(world, 'arc-1'), 'arc-2'))).toBe('evict arc-2-uid after 30s');
  });

  test('until a quorum is verified', () => {
    expect(outcome(store().commitsNothing(), { scope: [] })).toContain('waiting: No quorum is verified.');
  });
});

describe('a running pod is evicted as broken', () => {
  test('once it has not been live for 30 s', () => {
    expect(outcome(store().hangs('arc-1'))).toBe('evict arc-1-uid after 30s');
  });

  test('at once if it is the only pod to restart, and is outside a verified quorum', () => {
    const only = { scope: ['arc-1'] };
    expect(outcome(store().hangs('arc-1'), only)).toBe('evict arc-1-uid after 0s');
    expect(outcome(store(3, { isParallel: true }).pod('arc-1', { ready: false }), only)).toBe(
      'evict arc-1-uid after 30s',
    );
    expect(outcome(stop(stop(store(3, { isParallel: true }), 'arc-1'), 'arc-2'), only)).toBe(
      'evict arc-1-uid after 30s',
    );
  });

  test('if it is live but not Ready, which costs no budget', () => {
    const world = store().pod('arc-2', { ready: false });
    expect(outcome(world, operator({}, 2, 2))).toBe('evict arc-2-uid after 30s');
  });

  test('one at a time, if no pod is Ready before or after', () => {
    const world = store(3, { isParallel: true })
      .pod('arc-0', { ...replaced, ready: false })
      .leader('arc-0');
    world.pod('arc-1', { ready: false }).pod('arc-2', { ready: false });
    expect(outcome(world)).toBe('evict arc-2-uid after 30s');
    expect(outcome(world.pod('arc-2', 'absent'))).toContain('waiting: Pod arc-2 is not Ready');
  });

  test('if it leads a cluster of its own, and the operator has verified the others', () => {
    const budget = {
      pods: new Map(['arc-0', 'arc-1'].map((pod) => [pod, `${pod}-uid`])),
      minAvailable: 2,
      labels: '',
      healthy: 2,
    };
    expect(outcome(stray(store(), 'arc-2'), operator({ budget }))).toBe('evict arc-2-uid after 30s');
  });

  test('but not if only the plugin cannot reach it', () => {
    const unreached = new Map([['arc-1', 'Port forwarding failed.']]);
    expect(outcome(store().hangs('arc-1'), { unreached })).toContain('Pod arc-1 is Ready, but its state is unknown.');
  });

  test.each([
    [['arc-1'], 'evict arc-1-uid after 30s'],
    [['arc-1', 'arc-2'], 'is Ready, but its state is unknown.'],
  ])('and a Ready pod that hangs on an outdated template, beside a quorum only: %j', (pods, expected) => {
    const unreached = new Map(pods.map((pod) => [pod, 'Nothing listens.']));
    const world = store(3, { strategy: 'OnDelete' }).pod('arc-1', { revision: 'bad' });
    expect(outcome(world.hangs(...pods), { unreached })).toContain(expected);
  });

  test('but not a pod that hangs on an outdated template during an election', () => {
    const world = store(3, { strategy: 'OnDelete' }).pod('arc-1', { revision: 'bad' }).hangs('arc-1');
    const restart = { scope: ['arc-1'], unreached: new Map([['arc-1', 'Nothing listens.']]) };
    expect(outcome(world.leader(undefined), restart)).toContain('Pod arc-1 is Ready, but its state is unknown.');
  });

  test('but not in favour of a stray cluster, while the real one is out of reach', () => {
    const world = store().notMember('arc-1').notMember('arc-2').hangs('arc-1', 'arc-2');
    expect(outcome(world)).toMatch(/^waiting: .*No quorum is verified/);
  });
});

describe('nothing is evicted', () => {
  test.each<[string, Cluster, Partial<Restart>, RegExp]>([
    ['without a verified quorum', store().hangs(...all), {}, /^waiting: .*No quorum is verified/],
    ['while another pod is down', stop(store(), 'arc-1'), { scope: ['arc-2'] }, /^waiting: Pod arc-1 is not Ready/],
    ['while another pod terminates', stop(store(5), 'arc-1').terminating('arc-4'), { scope: ['arc-1'] }, /terminating/],
    [
      'of the sole survivor',
      store(3, { replicas: 1 }).leader(undefined),
      {},
      /^waiting: Pod arc-0 is running, and no quorum/,
    ],
    ['beside a second cluster, without history', stray(store(), 'arc-2'), {}, /^waiting: .*No quorum is verified/],
    ['if any PVC is being deleted', withStorage(deletingPvc('arc-0')), {}, /^refused: .*PVC data-arc-0/],
    ['that could not rejoin with an empty volume', withStorage(withoutPvc, false), {}, /^refused: .*cannot rejoin/],
    ['if the StatefulSet is gone', store().missing('arc'), {}, /^waiting: /],
    ['of two voters', store(2), {}, /^refused: The store cannot spare a voter/],
    ['beside two dead voters', store(5, { replicas: 3 }), { scope: all }, /^refused: .*3 must stay available/],
    ['during a rollout', store(3, { revision: 'new' }), {}, /^refused: StatefulSet arc is in a rollout/],
    [
      'during a rollout of a sibling',
      store().set('read', { replicas: 1 }),
      { scope: all },
      /^refused: StatefulSet read/,
    ],
    ['with the Recreate strategy', store(3, { strategy: 'Recreate' }), {}, /Recreate/],
    ['against spareVoters', store(), operator({ spareVoters: 1 }), /^refused: The store cannot spare/],
    ['while the operator changes members', store(), operator({ isChanging: true }), /^waiting: The operator is/],
    ['under a frozen budget', store(), operator({ isSuspended: true }), /^refused: .*kubectl raft resume db -n db/],
    ['under an outdated budget', store(), operator({}, 3), /does not match the live voters.*raft status db/],
    ['while the budget counts an eviction', store(), operator({}, 2, 2), /^waiting: No voter can be spared/],
    ['that a closed budget selects', stop(store(), 'arc-1'), operator({}, 3), /still protects pod arc-1.*raft status/],
  ])('%s', (_, world, restart, expected) => expect(outcome(world, restart)).toMatch(expected));
});

test.each<[string, Cluster, Partial<Restart>]>([
  ['under a current budget', store(), operator()],
  ['without a PVC, if an empty pod rejoins', withStorage(withoutPvc), {}],
  ['of a suspended RaftCluster without a budget', store(), operator({ budget: undefined, isSuspended: true })],
  ['with outdated pods under OnDelete', store(3, { revision: 'new', strategy: 'OnDelete' }), {}],
  ['with outdated pods below the partition', store(3, { revision: 'new', partition: 3 }), {}],
])('a restart proceeds %s', (_, world, restart) => expect(outcome(world, restart)).toBe('evict arc-2-uid after 0s'));

test('a rollout that stands still for a new PVC is finished, unless another one moves', () => {
  const stuck = () =>
    all.reduce(
      (world, pod) => world.pod(pod, { pvcVolumes: 'data' }),
      store(3, { revision: 'new', claims: ['data', 'wal'] }),
    );
  expect(outcome(stuck())).toMatch(/^evict arc-0/);
  expect(outcome(stuck().set('read', { replicas: 1, strategy: 'OnDelete' }), { scope: all })).not.toMatch(
    /in a rollout/,
  );
  expect(outcome(stuck().set('read', { replicas: 1 }), { scope: all })).toMatch(/^refused: .* is in a rollout/);
});
