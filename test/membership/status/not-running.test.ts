import { describe, expect, test } from '@jest/globals';

import type { ReadFailure } from '../../../src/membership/model/evidence.ts';
import type { PodFacts, SetFacts } from '../../../src/membership/model/observation.ts';
import { stuckPods } from '../../../src/membership/views/not-running.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

const waiting = (problem: string) => ({ problem, stopped: 'all', ready: false }) as const;
const crashing = waiting('CrashLoopBackOff');
const starting = { stopped: 'all', ready: false } as const;
const failed = (failure: ReadFailure) => ({ kind: 'failed', failure, message: `${failure} error` }) as const;

/** Three voters that the operator has seen healthy. */
function known(): Cluster {
  const world = cluster().set('arc').voters(3);
  world.reconcile();
  return world;
}

/** Three pods, of which no status lists the voters. */
const unknown = () => cluster().set('arc').voters(3);

function down(world: Cluster, facts: Partial<PodFacts>, ...pods: string[]): Cluster {
  for (const pod of pods) world.pod(pod, facts).responds(pod, failed('unreachable'));
  return world;
}

function withRejoins(world: Cluster, rejoins: boolean): Cluster {
  world.environment = { ...world.environment, traits: { ...world.environment.traits, rejoins } };
  return world;
}

function ready(world: Cluster): string {
  const { status, reason, message } = world.reconcile().status.conditions?.find(({ type }) => type === 'Ready') ?? {};
  return `${status} ${reason}: ${message}`;
}

const problems: readonly (readonly [reason: string, facts: Partial<PodFacts>, command: string])[] = [
  ['CrashLoopBackOff', crashing, 'kubectl logs -n db arc-1'],
  ['CrashLoopBackOff', { crashLooping: true, ready: false }, 'kubectl logs -n db arc-1'],
  ['Unschedulable', waiting('Unschedulable'), 'kubectl describe pod arc-1 -n db'],
  ['ImagePullBackOff', { ...waiting('ImagePullBackOff'), stopped: [8000] }, 'kubectl describe pod arc-1 -n db'],
  ['NodeLost', { problem: 'NodeLost', ready: false, terminating: true }, 'kubectl describe pod arc-1 -n db'],
];

describe.each([
  ['a voter shows the configuration', () => known().leader(undefined)],
  ['only the status lists the voters', () => known().hangs('arc-0')],
  ['nothing lists the voters', () => unknown().hangs('arc-0')],
])('if %s', (_, given) => {
  test.each(problems)(
    'a majority in %s is a lost quorum, and the advice is to get it running',
    (reason, facts, command) => {
      const text = ready(down(given(), facts, 'arc-1', 'arc-2'));
      expect(text).toMatch(/^False QuorumLost: /);
      expect(text).toContain(`Not running: arc-1 (${reason}), arc-2 (${reason}).`);
      expect(/`(.*?)`/.exec(text)?.[1]).toBe(command);
      expect(text).not.toMatch(
        /(?<!Only if too few can return, )recover from|backup|kubectl (delete|scale)|unreachable error/,
      );
    },
  );

  test.each([[[9090]], [[]]])('a failing sidecar with the ports %j is no evidence', (stopped) => {
    const sidecar = { ...crashing, crashLooping: false, stopped };
    expect(ready(down(given(), sidecar, 'arc-1', 'arc-2'))).not.toContain('Not running');
  });
});

describe('what Kubernetes reports', () => {
  test('is overruled by any response of the pod', () => {
    const world = down(known(), crashing, 'arc-0', 'arc-1', 'arc-2');
    for (const pod of ['arc-1', 'arc-2']) world.responds(pod, failed('tls'));
    expect(ready(world)).toMatch(/^Unknown AdminUnreachable: arc-1 \(and 1 more\): tls error\. Not running: arc-0 /);
  });

  test('does not hide rejected credentials, unless quorum is lost anyway', () => {
    const world = down(known(), crashing, 'arc-2');
    for (const pod of ['arc-0', 'arc-1']) world.responds(pod, failed('unauthorized'));
    expect(ready(world)).toMatch(/^Unknown AdminUnauthorized: .* Not running: arc-2 \(CrashLoopBackOff\)/);
    expect(ready(down(world, crashing, 'arc-1'))).toMatch(/^False QuorumLost: /);
  });

  test('calls for no comparison of the data, unlike pods that were deleted', () => {
    const afterOutage = (fail: (world: Cluster) => Cluster) => {
      const world = fail(
        known()
          .facts({ comparison: { kind: 'skipped' } })
          .leader(undefined),
      );
      for (let poll = 0; poll < 2; poll++) expect(ready(world)).toMatch(/^False QuorumLost/);
      for (const pod of ['arc-1', 'arc-2']) world.pod(pod).responds(pod, {});
      return `${ready(world.leader('arc-0'))} ${world.status.dataCheck?.voters.length}`;
    };
    expect(afterOutage((world) => down(world, crashing, 'arc-1', 'arc-2'))).toMatch(/^True Healthy.* undefined$/);
    expect(afterOutage((world) => world.pod('arc-1', 'absent').pod('arc-2', 'absent'))).toMatch(
      /not been compared.* 3$/,
    );
  });

  test('permits no removal', () => {
    const world = down(known(), crashing, 'arc-1', 'arc-2').leader(undefined).settled();
    expect(world.verdictOn('arc-2')).toBe('Keep InRange');
    expect(world.status.statefulSets?.[0]?.minSafeReplicas).toBe(3);
  });

  test.each([
    ['starting', starting],
    ['terminating', { ...crashing, terminating: true }],
  ])('counts known voters that are only %s, but does not condemn a new store', (_, facts) => {
    expect(ready(down(known().hangs('arc-0'), facts, 'arc-1', 'arc-2'))).toMatch(
      /^False QuorumLost: .*Missing: arc-1, arc-2/,
    );
    expect(ready(down(unknown().hangs('arc-0'), facts, 'arc-1', 'arc-2'))).toMatch(/^Unknown AdminUnreachable: /);
  });

  test('blames a new template that only the failing pods have', () =>
    expect(ready(down(known().leader(undefined), { ...crashing, revision: 'new' }, 'arc-1', 'arc-2'))).toContain(
      'revert the StatefulSet to the template of pod arc-0.',
    ));

  test('is not counted for a StatefulSet that is being deleted', () => {
    const world = down(unknown().set('arc', { deleting: true }), crashing, 'arc-0', 'arc-1', 'arc-2');
    expect(stuckPods(world.context())).toEqual([]);
  });

  test('is added to an election that does not end', () =>
    expect(ready(down(known().leader(undefined), crashing, 'arc-2'))).toMatch(
      /^False NoLeader: .* Not running: arc-2/,
    ));
});

test('a silent leader that only one of two responding voters has given up is no lost quorum', () => {
  const world = down(known().leader('arc-0'), { ready: true }, 'arc-0').responds('arc-1', { leaderId: null });
  expect(ready(world)).toMatch(/^Unknown AdminUnreachable: /);
});

describe('a majority that hangs', () => {
  const hung = (world: Cluster, isReady: boolean) => {
    // The operator reads a pod's storage only before it stops that pod itself.
    world.storage.set('arc-1', undefined).set('arc-2', undefined);
    return down(world, { ready: isReady }, 'arc-1', 'arc-2').hangs('arc-1', 'arc-2');
  };

  test('is a lost quorum if its pods are not Ready, and the other voter has no leader', () =>
    expect(ready(hung(known().leader(undefined), false))).toMatch(
      /^False QuorumLost: .* run but do not respond .*: arc-1, arc-2\..*`kubectl logs -n db arc-1`/,
    ));

  test('may only be cut off if its pods are Ready', () =>
    expect(ready(hung(known().leader(undefined), true))).toMatch(/^Unknown QuorumLost: Quorum is probably lost/));

  test.each<[string, Partial<SetFacts>, boolean, string | undefined]>([
    ['Parallel', { claims: ['data'], isParallel: true }, false, 'arc-1 arc-2'],
    ['OrderedReady', { claims: ['data'] }, true, 'arc-1'],
    ['OrderedReady, above a pod that is not Ready', { claims: ['data'] }, false, undefined],
    ['Parallel, with a newer template', { claims: ['data'], isParallel: true, revision: 'new' }, true, undefined],
    ['Parallel, with PVCs that were not read', { claims: ['other'], isParallel: true }, true, undefined],
    ['Parallel, without PVCs', { isParallel: true }, true, undefined],
    ['Parallel, after a scale-down', { claims: ['data'], isParallel: true, replicas: 2 }, true, 'arc-1'],
  ])('is deleted only where it returns with its data: %s', (_, set, isFirstReady, pods) => {
    const world = hung(known().leader(undefined), false)
      .set('arc', { revision: 'old', ...set })
      .pod('arc-0', { ready: isFirstReady });
    for (const ordinal of [1, 2]) world.pvcs.set(`data-arc-${ordinal}`, { createdAt: 0 });
    expect(/kubectl delete pod (.*?) -n db/.exec(ready(world))?.[1]).toBe(pods);
  });

  test.each<[string, Partial<PodFacts>, readonly string[], string | undefined]>([
    ['is on an emptyDir', { hasEmptyDir: true, hasDataOutsidePvcs: true }, ['arc-1', 'arc-2'], undefined],
    ['may be on an emptyDir', { hasEmptyDir: true }, ['arc-1', 'arc-2'], undefined],
    ['is on an emptyDir in one pod', { hasEmptyDir: true, hasDataOutsidePvcs: true }, ['arc-1'], 'arc-2'],
  ])('is not deleted for its PVC of backups if its data %s', (_, facts, affected, deleted) => {
    const world = hung(known().leader(undefined), false).set('arc', {
      revision: 'old',
      claims: ['backup'],
      isParallel: true,
    });
    for (const pod of ['arc-1', 'arc-2']) world.pvcs.set(`backup-${pod}`, { createdAt: 0 });
    for (const pod of affected) world.pod(pod, { ready: false, ...facts });
    expect(/kubectl delete pod (.*?) -n db/.exec(ready(world))?.[1]).toBe(deleted);
    expect(world.status.findings?.[0]?.steps?.map(({ kind }) => kind)).toEqual([
      ...(deleted === undefined ? ['ShowLog'] : ['DeletePods', 'ShowLog']),
      'RecoverData',
    ]);
  });

  test('proves nothing if no voter responds', () =>
    expect(ready(hung(known().hangs('arc-0'), false))).toMatch(/^Unknown AdminUnreachable: /));
});

describe('a new store whose first pod is not Ready, and is the only one', () => {
  const first = (isParallel: boolean) =>
    unknown().set('arc', { isParallel }).pod('arc-0', { ready: false }).pod('arc-1', 'unknown').pod('arc-2', 'unknown');
  const cause = /creates no pod while arc-0 is not Ready .* If the readiness probe needs quorum.* as Parallel/;

  test.each([
    ['leaderless', /^False QuorumLost: .* Not created: arc-1, arc-2\./],
    ['timeout', /^Unknown AdminUnreachable: /],
  ] as const)('is blocked by OrderedReady if that pod gives %s', (failure, verdict) => {
    const text = ready(first(false).responds('arc-0', failed(failure)));
    expect(text).toMatch(verdict);
    expect(text).toMatch(cause);
  });

  test('is only starting under Parallel', () =>
    expect(ready(first(true).responds('arc-0', failed('leaderless')))).toBe(
      'Unknown AdminUnreachable: arc-0: leaderless error.',
    ));
});

describe('beside a leader', () => {
  const messageOf = (world: Cluster) => world.reconcile().status.members?.[1]?.message ?? '';
  const replace = 'kubectl raft replace arc -n db --pod=arc-1';

  test.each(problems)('a voter in %s is named with that reason', (reason, facts, command) => {
    const world = down(known(), facts, 'arc-1');
    expect(ready(world)).toMatch(
      new RegExp(`^True VoterNotLive: .*arc-1 has a pod that is not running \\(${reason}\\)`),
    );
    const commands = [...messageOf(world).matchAll(/`(.*?)`/g)].map(([, each]) => each);
    expect(commands).toEqual(reason === 'ImagePullBackOff' ? [command] : [replace, command]);
  });

  const restart = 'kubectl raft restart sts/arc -n db --pod=arc-1';
  const undo = 'revert the StatefulSet to the template of pod arc-0';
  const updated = { revision: 'new' };
  const removed = (rejoins: boolean) => withRejoins(known(), rejoins).responds('arc-1', failed('removed'));

  test.each<[string, () => Cluster, string | undefined]>([
    ['hangs', () => known().hangs('arc-1'), restart],
    ['hangs while it terminates', () => known().hangs('arc-1').terminating('arc-1'), undefined],
    ['is starting', () => down(known(), starting, 'arc-1'), undefined],
    ['crashes on a new template', () => down(known(), { ...crashing, ...updated }, 'arc-1'), undo],
    [
      'crashes under OnDelete',
      () => down(known().set('arc', { strategy: 'OnDelete' }), { ...crashing, ...updated }, 'arc-1'),
      replace,
    ],
    [
      'crashes on the template of all pods',
      () => down(known().set('arc', { revision: 'old' }), crashing, 'arc-1'),
      replace,
    ],
    ['loses its node during a rollout', () => down(known(), { problem: 'NodeLost', ...updated }, 'arc-1'), replace],
    ['has stopped replicating', () => removed(true), restart],
    ['is marked as removed', () => removed(false), replace],
    ['is marked as removed on a new template', () => removed(false).pod('arc-1', updated), undo],
  ])('the first remedy for a voter that %s', (_, given, command) =>
    expect(/(?<=`)[^`]+|revert [^.]+/.exec(messageOf(given()))?.[0]).toBe(command),
  );

  test('a pod whose member was removed by hand is missing at once, and can be replaced', () =>
    expect(ready(removed(false).notMember('arc-1'))).toMatch(new RegExp(`^False MemberMissing: arc-1: .*${replace}`)));

  test.each([
    ['responds', (world: Cluster) => world.responds('arc-1', { leaderId: null })],
    ['returns an error', (world: Cluster) => world.responds('arc-1', failed('invalid'))],
  ])('in a store that readmits members, a removed one that %s has to restart', (_, given) => {
    const world = given(withRejoins(known(), true).notMember('arc-1')).pod('arc-1', { startedAt: 0 });
    expect(ready(world)).toMatch(
      /^False MemberMissing: arc-1: .*[a-z]\. If its member was removed, run `kubectl delete pod arc-1/,
    );
  });

  test.each([
    [false, replace],
    [true, 'kubectl delete pod arc-1'],
  ])(
    'a removed member that hangs is missing, although the poll ends without it (readmitted: %s)',
    (rejoins, command) => {
      const world = withRejoins(known(), rejoins).notMember('arc-1').pod('arc-1', { startedAt: 0 });
      const readings = world.readings().filter(({ pod }) => pod !== 'arc-1');
      world.poll = () => readings;
      expect(ready(world)).toMatch(new RegExp(`^False MemberMissing: arc-1: The pod does not respond.*${command}`));
    },
  );

  test('a desired pod that cannot start is missing from the cluster, and one that is starting is not yet', () => {
    expect(ready(down(known().scale('arc', 4), waiting('Unschedulable'), 'arc-3'))).toMatch(
      /^False MemberMissing: arc-3: The pod is not running \(Unschedulable\).*`kubectl describe pod arc-3 -n db`/,
    );
    expect(ready(down(known().scale('arc', 4), starting, 'arc-3'))).toMatch(/^True ScalingUp: /);
  });

  test.each([
    [false, 30_000, /^False MemberMissing: arc-3: /],
    [false, 0, /^True ScalingUp: /],
    [true, 30_000, /^False MemberMissing: arc-3: /],
  ])(
    'a pod outside the cluster, if the store readmits members (%s), %d ms after its start',
    (rejoins, age, verdict) => {
      const world = withRejoins(known(), rejoins).scale('arc', 4);
      expect(ready(world.pod('arc-3', { startedAt: world.wall - age }))).toMatch(verdict);
    },
  );
});
