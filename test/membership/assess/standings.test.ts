import { describe, expect, test } from '@jest/globals';

import { assess } from '../../../src/membership/assess/assess.ts';
import { standingsOf } from '../../../src/membership/assess/standings.ts';
import { diagnose } from '../../../src/membership/diagnose/diagnose.ts';
import type { ReadFailure } from '../../../src/membership/model/evidence.ts';
import type { PodFacts } from '../../../src/membership/model/observation.ts';
import { continueWait } from '../../../src/membership/model/wait.ts';
import { plan } from '../../../src/membership/plan/plan.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { verifiedBy } from '../proof.ts';

const minute = 60_000;
const pending = { stopped: 'all', ready: false, ip: null } as const;
const crashing = { problem: 'CrashLoopBackOff', stopped: 'all', ready: false } as const;
const failed = (failure: ReadFailure) => ({ kind: 'failed', failure, message: 'error' }) as const;

const arc = () => cluster().set('arc').voters(3);
const etcd = () => verifiedBy('quorumRead', arc);

/** The status and reason of Ready, and whether Reconciling or Stalled is present. */
function verdict(world: Cluster): string {
  const [ready, ...others] = world.reconcile().status.conditions ?? [];
  const flags = others.map(({ type }) => type).filter((type) => type === 'Reconciling' || type === 'Stalled');
  return [ready?.status, ready?.reason, ...flags].join(' ');
}

function findings({ status }: Cluster): readonly string[] {
  return (status.findings ?? []).map(({ cause, subjects = [], steps }) =>
    [cause, ...subjects, steps?.[0]?.kind].join(' '),
  );
}

const joining = 'True ScalingUp Reconciling';

describe('a desired pod that does not exist', () => {
  test.each([
    ['has no member', () => arc().notMember('arc-2')],
    ['has a learner', () => etcd().member('arc-2', 'Nonvoter')],
    [
      'is of a Parallel StatefulSet',
      () => arc().set('arc', { isParallel: true }).notMember('arc-2').pod('arc-1', { ready: false }),
    ],
  ])('and %s is missing after two minutes', (_, make) => {
    const world = make().pod('arc-2', 'absent');
    expect([verdict(world), verdict(world.after(2 * minute - 1000))]).toEqual([joining, joining]);
    expect(verdict(world.after(1000))).toBe('False MemberMissing');
    expect(findings(world)[0]).toBe('PodsNotCreated arc-2 DescribeStatefulSet');
    expect(verdict(world.pod('arc-0', { ready: false }))).toBe('False MemberMissing');
    expect(verdict(world.pod('arc-2').member('arc-2'))).toBe('True Healthy');
    expect(world.status.waits).toBeUndefined();
  });

  test.each([
    ['a pod that is not Ready', (world: Cluster) => world.pod('arc-1', { ready: false })],
    ['minReadySeconds', (world: Cluster) => world.set('arc', { available: 2, statusReplicas: 3 })],
    ['its controller', (world: Cluster) => world.set('arc', { generation: 9 })],
  ])('may wait 30 minutes for %s', (_, block) => {
    const world = block(arc().missing('other').scale('arc', 4).pod('arc-3', 'absent'));
    expect([verdict(world), verdict(world.after(29 * minute))]).toEqual([joining, joining]);
    expect(verdict(world.after(minute))).toBe('False MemberMissing');
  });
});

test('a scale-up in which each pod takes 25 minutes raises no alarm', () => {
  const pods = ['arc-3', 'arc-4', 'arc-5'];
  const world = arc().scale('arc', 6);
  for (const pod of pods) world.pod(pod, 'absent');
  for (const pod of pods) {
    world.pod(pod, pending).hangs(pod);
    expect([verdict(world), verdict(world.after(25 * minute))]).toEqual([joining, joining]);
    world.pod(pod).member(pod).responds(pod, {});
  }
  expect(verdict(world)).toBe('True Healthy');
});

test('a pod that never starts is missing after 30 minutes, even if it crashes in between', () => {
  const world = arc().scale('arc', 4).pod('arc-3', pending).hangs('arc-3');
  expect(verdict(world)).toBe(joining);
  expect(verdict(world.after(20 * minute).pod('arc-3', crashing))).toBe('False MemberMissing');
  expect(verdict(world.after(10 * minute).pod('arc-3', pending))).toBe('False MemberMissing');
  expect(findings(world)).toEqual(['MemberMissing arc-3 DescribePod']);
});

describe('a live non-voter', () => {
  test.each([
    ['Etcd', 'PromoteEtcdLearner'],
    ['OpenBao', 'LookAtPod'],
  ])('among the voters of %s is missing if it is never promoted', (type, kind) => {
    const world = etcd()
      .member('arc-2', 'Nonvoter')
      .spec({ store: { type }, admin: type === 'Etcd' ? {} : { tokenSecretRef: { name: 'a', key: 'b' } } });
    expect([verdict(world), verdict(world.after(30 * minute))]).toEqual([joining, 'False MemberMissing']);
    expect(findings(world)).toEqual([`NotPromoted arc-2 ${kind}`]);
  });

  test('is Healthy in a StatefulSet without voters, until it stops responding', () => {
    const world = etcd().set('standby', { replicas: 1 }).member('standby-0', 'Nonvoter');
    expect([verdict(world), verdict(world.hangs('standby-0'))]).toEqual(['True Healthy', 'True VoterNotLive']);
  });

  test('is Healthy in a store that promotes none', () =>
    expect(verdict(arc().member('arc-2', 'Nonvoter'))).toBe('True Healthy'));
});

test.each([
  ['Voter', 'True Unmanaged'],
  ['Nonvoter', 'True Healthy'],
] as const)('a %s outside the StatefulSets gives %s', (suffrage, expected) =>
  expect(verdict(arc().member('elsewhere', suffrage))).toBe(expected),
);

test('a compactor that cannot be read may run a member that matches no pod', () => {
  const world = arc().member('elsewhere', 'Nonvoter').set('other', { replicas: 1 });
  world.pod('other-0', { startedAt: 0, staysOutside: 'certainly' }).responds('other-0', failed('unauthorized'));
  const { members = [], absentees = [] } = world.reconcile().status;
  expect([...standingsOf({ members, absentees }, world.context()).pods.values()]).toEqual([
    'Listed',
    'Listed',
    'Listed',
    'Missing',
  ]);
});

test('a store with work that no condition describes is Ready, but not Healthy', () => {
  const assessed = assess(arc().context());
  const waits = [continueWait({ kind: 'Request' }, assessed.context)];
  const { conditions } = diagnose({ ...assessed, ...plan(assessed, 'operator'), waits });
  expect(conditions.get('Ready')).toMatchObject({ status: 'True', reason: 'Settling' });
});

describe('a member that the registry of the leader lacks', () => {
  const lost = () =>
    arc()
      .responds('arc-0', { unregistered: new Set(['arc-1']) })
      .pod('arc-1', { startedAt: 0 });

  test('is a finding that names the fixed version', () => {
    const world = lost();
    expect([verdict(world), ...findings(world)]).toEqual(['False MemberMissing', 'NotRegistered arc-1 UpgradeStore']);
    expect(world.status.conditions?.[0]?.message).toContain('26.09.2');
  });

  test('is no finding while it starts or stops, or if it keeps no data', () => {
    expect(verdict(lost().pod('arc-1', { startedAt: cluster().wall }))).toBe(joining);
    expect(verdict(lost().pod('arc-1', { startedAt: 0, terminating: true }))).toBe(joining);
    expect(verdict(lost().responds('arc-1', { keepsNoData: new Set(['arc-1']) }))).toBe('True Healthy');
  });

  test('is removed once it is scaled away', () => {
    const world = arc()
      .voters(4)
      .lastHeartbeat('arc-3', undefined)
      .responds('arc-0', { unregistered: new Set(['arc-3']) });
    expect(world.settled().verdictOn('arc-3')).toMatch(/to be removed$/);
  });
});

describe('a pod of a StatefulSet without members', () => {
  const beside = (facts: Partial<PodFacts>) =>
    arc()
      .set('other', { replicas: 1 })
      .pod('other-0', { startedAt: 0, ...facts });

  test.each([
    [{ staysOutside: 'certainly' }, 'True Healthy', 'True Healthy'],
    [{ staysOutside: 'probably' }, 'True Healthy', 'False MemberMissing'],
    [{}, 'False MemberMissing', 'False MemberMissing'],
    [{ startingSince: 0 }, joining, joining],
  ] as const)('with %j gives %s if it is not clustered, and %s if it refuses the token', (facts, ...expected) =>
    expect([verdict(beside(facts)), verdict(beside(facts).responds('other-0', failed('unauthorized')))]).toEqual(
      expected,
    ),
  );

  function withStoppedVoters(world: Cluster): Cluster {
    for (const pod of ['arc-0', 'arc-1', 'arc-2']) world.pod(pod, crashing).responds(pod, failed('unreachable'));
    return world;
  }

  test.each([undefined, 'unauthorized', 'forbidden', 'unsupported', 'invalid'] as const)(
    'does not hide that every known voter has stopped (read failure: %s)',
    (failure) => {
      const world = beside({});
      world.reconcile();
      if (failure) world.responds('other-0', failed(failure));
      expect(verdict(withStoppedVoters(world))).toMatch(/^False QuorumLost/);
    },
  );

  test('does not hide it from a first poll, unless the store may run without clustering', () => {
    expect(verdict(withStoppedVoters(beside({ staysOutside: 'certainly' })))).toBe('False QuorumLost');
    expect(verdict(withStoppedVoters(beside({}).responds('other-0', failed('invalid'))))).toBe('False QuorumLost');
    expect(verdict(withStoppedVoters(beside({})))).toBe('Unknown NotClustered');
  });

  test('leaves a store that has lost its licence NotClustered', () => {
    const world = beside({ staysOutside: 'certainly' });
    world.reconcile();
    world.configuration = [];
    expect(verdict(world)).toBe('Unknown NotClustered');
  });
});

test('a missing pod is judged by its own StatefulSet', () => {
  const world = arc().missing('other').set('read', { replicas: 1 }).pod('read-0', 'absent');
  expect([verdict(world), verdict(world.after(2 * minute))]).toEqual([joining, 'False MemberMissing']);
});
