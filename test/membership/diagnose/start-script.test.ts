import { describe, expect, test } from '@jest/globals';

import { assess } from '../../../src/membership/assess/assess.ts';
import { templateProblem } from '../../../src/membership/assess/rejoining.ts';
import { render } from '../../../src/api/advice/message.ts';
import { explain } from '../../../src/membership/diagnose/advice/explain.ts';
import type { SetFacts } from '../../../src/membership/model/observation.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { verifiedBy } from '../proof.ts';
import { absentee, rowMessage } from '../rejoining.ts';

const waits = { kind: 'addsItself', source: 'bitnami', waitsForPeers: true } as const;
const installed = { kind: 'bootstraps', chartValues: ['initialClusterState=existing'] } as const;

function threeVoters(set: Partial<SetFacts>): Cluster {
  return verifiedBy('quorumRead', () => cluster().set('etcd', set).voters(3));
}

/** A preStop hook has removed these members, and their pods crash-loop on the old data. */
function without(world: Cluster, ...pods: readonly string[]): Cluster {
  for (const pod of pods) world.notMember(pod).hangs(pod).pod(pod, { crashLooping: true });
  return world;
}

function stepsOf(world: Cluster, pod: string): readonly string[] | undefined {
  const finding = world.reconcile().status.findings?.find(({ subjects }) => subjects?.includes(pod));
  return finding?.steps?.map(({ kind }) => kind);
}

describe('with a chart whose empty pod would start a second cluster', () => {
  const values = 'First set `initialClusterState=existing`';

  test('the advice names the chart value, and the one that keeps the live voters from restarting', () => {
    expect(absentee(without(threeVoters({ startup: installed, rolling: 1 }), 'etcd-2'), 'etcd-2')).toContain(
      `${values} and \`updateStrategy.type=OnDelete\` in the Helm values of its chart, in one upgrade so that no live voter`,
    );
    expect(absentee(without(threeVoters({ startup: installed, rolling: 0 }), 'etcd-2'), 'etcd-2')).toContain(
      `${values} in the Helm values of its chart (docs/stores/etcd.md#helm-chart).`,
    );
  });

  test('so does the warning about a scale-down, which ends once the script adds members', () => {
    const warning = (set: Partial<SetFacts>) => threeVoters(set).reconcile().status.statefulSets?.[0]?.scaleDownWarning;
    expect(warning({ startup: installed })).toContain(
      'after you set `initialClusterState=existing` in the Helm values',
    );
    expect(warning({ startup: waits })).toBeUndefined();
  });
});

describe('with one voter, and two pods whose members were removed', () => {
  const oneLeft = (set: Partial<SetFacts>) => without(threeVoters(set), 'etcd-1', 'etcd-2');

  test('a script that needs one peer leads to the replacement', () => {
    expect(stepsOf(oneLeft({ startup: { kind: 'addsItself', source: 'bitnami' } }), 'etcd-1')?.[0]).toBe(
      'ReplaceMember',
    );
  });

  test('a script that waits for half of the pods leads to two replicas first, and a replacement is refused', () => {
    const world = oneLeft({ startup: waits });
    const scale = 'kubectl scale statefulset/etcd -n db --replicas';
    const advice =
      'The start script adds a member only while half of the 3 pods are healthy, and the cluster has 1 live member. ' +
      'Writes stop while the second voter joins, which can take over 2 minutes. ' +
      `To let one pod join at a time, run \`${scale}=2\`. Once all 2 pods are live voters, run \`${scale}=3\`.`;
    expect(absentee(world, 'etcd-1')).toContain(advice);
    expect(stepsOf(world, 'etcd-1')).not.toContain('ReplaceMember');
    const assessed = assess(world.context());
    const set = assessed.context.facts.sets.get('etcd') as SetFacts;
    expect(render(explain(templateProblem(set, 1, assessed.context) ?? '', assessed))).toBe(advice);
  });

  test('a script without a trial start stops writes too, but not for minutes', () => {
    const world = oneLeft({ startup: { ...waits, kind: 'repairsItself' } });
    expect(absentee(world, 'etcd-1')).toContain('Writes stop while the second voter joins. To let');
  });

  test('with two replicas, or two live voters, it leads to the replacement too', () => {
    expect(stepsOf(oneLeft({ startup: waits }).scale('etcd', 2), 'etcd-1')?.[0]).toBe('ReplaceMember');
    expect(stepsOf(without(threeVoters({ startup: waits }), 'etcd-2'), 'etcd-2')?.[0]).toBe('ReplaceMember');
  });

  test.each([
    ['stop the voter', () => without(threeVoters({ startup: waits }).leader('etcd-2'), 'etcd-0', 'etcd-1')],
    ['delete a PVC', () => oneLeft({ startup: waits, deletesClaims: true })],
  ])('no scale-down is advised that would %s', (_, world) => {
    expect(stepsOf(world(), 'etcd-1')?.[0]).toBe('RecoverData');
    expect(absentee(world(), 'etcd-1')).not.toContain('kubectl scale');
  });
});

describe('a member whose pod runs, but not its server', () => {
  const refused = { kind: 'failed', failure: 'unreachable', message: 'connection refused' } as const;
  const waiting = (set: Partial<SetFacts> = { startup: waits }) =>
    threeVoters(set).responds('etcd-2', refused).pod('etcd-2', { ready: false, startedAt: 0 });
  const advice = 'If its log shows that the start script cannot add its member';
  const neverRan = (world: Cluster) => {
    world.configuration = world.configuration.map((member) =>
      member.name === 'etcd-2' ? { ...member, neverRan: true } : member,
    );
    return world;
  };

  test('leads to the replacement if its start script waits instead of exiting', () => {
    expect(rowMessage(waiting(), 'etcd-2')).toContain(advice);
    expect(rowMessage(neverRan(waiting()), 'etcd-2')).toContain(advice);
  });

  test.each<[string, (world: Cluster) => Cluster]>([
    ['its script would exit', () => waiting({ startup: { kind: 'addsItself', source: 'bitnami' } })],
    ['the pod has just started', (world) => world.pod('etcd-2', { startedAt: world.wall })],
    ['the kubelet reaches the server', (world) => world.pod('etcd-2', { ready: true })],
    ['the container has not started', (world) => world.pod('etcd-2', { stopped: 'all' })],
    ['the server responds', (world) => world.responds('etcd-2', { ...refused, failure: 'leaderless' })],
    ['the pod is gone', (world) => world.pod('etcd-2', 'absent')],
    ['there is no quorum', (world) => world.hangs('etcd-1')],
  ])('does not if %s', (_, change) => {
    expect(rowMessage(change(waiting()), 'etcd-2') ?? '').not.toContain(advice);
  });

  test('leads there too if a script has added it and then crash-loops', () => {
    const crashing = (set: Partial<SetFacts>) => neverRan(waiting(set)).pod('etcd-2', { crashLooping: true });
    expect(stepsOf(crashing({ startup: waits }), 'etcd-2')?.[0]).toBe('ReplaceMember');
    expect(stepsOf(crashing({ startup: { kind: 'joinsFixedPeers' } }), 'etcd-2')).not.toContain('ReplaceMember');
  });
});
