import { describe, expect, test } from '@jest/globals';

import { pvcsOfInterest } from '../../../src/membership/assess/storage.ts';
import type { Member, View } from '../../../src/membership/model/evidence.ts';
import type { Startup } from '../../../src/membership/model/startup.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { verifiedBy } from '../proof.ts';
import { absentee, bootstraps, fixedPeers, rowMessage, scaledBackUp, withPeerUrls } from '../rejoining.ts';

const silent = 'Unreachable: no response within 5 s';
const oldData = 'OldData: Its member was removed and cannot restart on the old data.';
const deletePod = 'kubectl delete pod etcd-3 -n db';
const deleteBoth = `run \`kubectl delete pvc data-etcd-3 -n db --wait=false && ${deletePod}\`.`;
const notYet = 'OldData: Do not delete anything yet. Its member was removed and cannot restart on the old data.';
const add = 'Add its member with `etcdctl member add etcd-3 --learner --peer-urls=http://etcd-3.etcd:2380`.';
const added: Member = { id: 'again', name: 'etcd-3', suffrage: 'Nonvoter', address: '', neverRan: true };

const syncOf = (world: Cluster) => world.reconcile().status.conditions?.find(({ type }) => type === 'MembersInSync');

function withNewerPvc(world: Cluster): Cluster {
  world.pvcs.set('data-etcd-3', { createdAt: world.wall + 1000 });
  return world;
}

function afterLostDisk(world: Cluster): Cluster {
  const removals = world.status.removals?.map((removal) => ({ ...removal, lostDisk: true })) ?? [];
  world.status = { ...world.status, removals };
  return world;
}

test('names the PVC of a member that the operator removed, and the cluster is not in sync', () => {
  const world = scaledBackUp();
  expect(absentee(world)).toBe(`${oldData} To empty its volume, ${deleteBoth}`);
  expect(syncOf(world)).toMatchObject({ status: 'False', reason: 'MemberMissing' });
});

test('without a PVC it names the pod, and of several PVCs it deletes none by command', () => {
  expect(absentee(scaledBackUp({ claims: [] }))).toContain(`run \`${deletePod}\`.`);
  expect(absentee(scaledBackUp({ claims: ['data', 'wal'] }))).toContain(
    "delete the PVCs with the store's data (among data-etcd-3, wal-etcd-3), then the pod.",
  );
});

test('gives no advice where removed members return, or while quorum is not verified', () => {
  expect(absentee(scaledBackUp({}, 1, 'comparison'))).toBe(silent);
  expect(absentee(scaledBackUp().hangs('etcd-1', 'etcd-2'))).toBe(silent);
});

describe('the pod template', () => {
  test('must be changed first if an empty pod would start a second cluster', () => {
    const second = `${notYet} With an empty volume, etcd-3 would start a second cluster. First set`;
    const setting = '`--initial-cluster-state=existing` in the pod template of StatefulSet etcd';
    expect(absentee(scaledBackUp({ startup: bootstraps }))).toBe(`${second} ${setting}.`);
    expect(absentee(scaledBackUp({ startup: { ...bootstraps, only: ['etcd-3'] }, rolling: 1 }))).toBe(
      `${second} ${setting}, with updateStrategy OnDelete so that no live voter restarts.`,
    );
    expect(absentee(scaledBackUp({ startup: { ...bootstraps, only: ['etcd-0'] } }))).toContain(deleteBoth);
  });

  test('must list exactly the members and the pod', () => {
    expect(absentee(scaledBackUp({ startup: fixedPeers(5) }))).toContain(
      `${notYet} etcd-3 can join only if its peer list matches the members. First set ` +
        '`--initial-cluster` to exactly etcd-0, etcd-1, etcd-2, etcd-3 in',
    );
    expect(absentee(scaledBackUp({ startup: fixedPeers(4) }))).toContain(deleteBoth);
    expect(absentee(scaledBackUp({ startup: { kind: 'joinsFixedPeers' } }))).toContain(deleteBoth);
  });

  test('must reach the pod, which a partition prevents', () => {
    expect(absentee(scaledBackUp({ partition: 4 }))).toContain(`${notYet} First lower the partition`);
    expect(absentee(scaledBackUp({ partition: 4, revision: 'old' }))).toContain(deleteBoth);
  });

  test('may repair the volume by itself', () =>
    expect(absentee(scaledBackUp({ startup: { kind: 'repairsItself', source: 'declared' } }))).toBe(
      `${oldData} If it has not joined after a minute, ${deleteBoth}`,
    ));
});

describe('of two pods', () => {
  const waitsFor = (pod: string) => `${notYet} Pods rejoin one at a time, and ${pod} is not a live voter yet.`;

  test('only the first has its PVC named, and the condition has advice for each', () => {
    const world = scaledBackUp({}, 2);
    expect(absentee(world, 'etcd-4')).toBe(waitsFor('etcd-3'));
    expect(syncOf(world)?.message).toMatch(/^etcd-3: .*data-etcd-3.* etcd-4: .*Do not delete anything yet/);
    expect(syncOf(world)?.message).not.toContain('data-etcd-4');
  });

  test('the warning for one that crash-loops comes before any step', () => {
    const world = scaledBackUp({}, 2).pod('etcd-4', { crashLooping: true });
    world.status = { ...world.status, removals: [] };
    const { findings = [] } = world.reconcile().status;
    const { state, steps } = findings.find(({ subjects }) => subjects?.[0] === 'etcd-4') ?? {};
    expect(state?.map(({ text }) => text).join('')).toContain('Do not delete anything yet.');
    expect(steps?.[0]?.kind).toBe('ReplaceMember');
  });

  test('the second has its PVC named once the first is a live voter, not a learner', () => {
    const world = scaledBackUp({}, 2).member('etcd-3', 'Nonvoter').responds('etcd-3', {});
    expect(absentee(world, 'etcd-4')).toBe(waitsFor('etcd-3'));
    expect(absentee(world.notMember('etcd-3').member('etcd-3'), 'etcd-4')).toContain('delete pvc data-etcd-4');
  });

  test('one whose member is already added comes first, because it blocks any other addition', () => {
    const world = scaledBackUp({}, 2);
    world.configuration.push({ ...added, name: 'etcd-4' });
    expect(absentee(world)).toBe(waitsFor('etcd-4'));
    expect(rowMessage(world, 'again')).toContain('delete pvc data-etcd-4');
  });
});

describe('a PVC is not named', () => {
  const newer =
    'Joining: Its PVC is newer than the removal of its old member. Do not delete it without a backup (docs/guides/replace-member.md).';

  test('if it is newer than the removal, or gone', () => {
    const world = withNewerPvc(scaledBackUp());
    expect(absentee(world)).toBe(`${newer} Unless its start script adds the member, add it yourself.`);
    world.pvcs.set('data-etcd-3', 'absent');
    expect(absentee(world)).toContain(newer);
  });

  test('if it is newer, and the pod is still sealed', () => {
    const sealed = { kind: 'failed', failure: 'sealed', message: 'It is sealed' } as const;
    expect(absentee(withNewerPvc(scaledBackUp()).responds('etcd-3', sealed))).toMatch(
      /^Joining: The pod is sealed, and joins once it is unsealed\. Its PVC is newer/,
    );
  });

  test('if its age is unknown', () => {
    const world = scaledBackUp();
    world.pvcs.set('data-etcd-3', 'unreadable');
    expect(absentee(world)).toMatch(/The operator cannot read its PVC\. Back the volume up before/);
    world.pvcs.clear();
    expect(absentee(world)).toBe(oldData);
  });

  test('if another member has run in the pod since', () => {
    const world = scaledBackUp().pod('etcd-3', { crashLooping: true });
    world.configuration.push({ id: 'again', name: 'etcd-3', suffrage: 'Voter', address: '' });
    world.reconcile();
    expect(absentee(world.notMember('again'))).toMatch(/^CrashLooping: .* back up its volume before you replace it/);
  });
});

describe('on a fixed peer list', () => {
  const emptied = (revision = 'old') => withPeerUrls(withNewerPvc(scaledBackUp({ startup: fixedPeers(4), revision })));

  test('an emptied pod is added as a learner, and promoted once it runs', () => {
    const world = emptied();
    expect(absentee(world)).toMatch(new RegExp(`\\)\\. ${add}$`));
    world.member('etcd-3', 'Nonvoter').responds('etcd-3', {});
    expect(rowMessage(world, 'etcd-3')).toContain(`run \`etcdctl member promote ${world.id('etcd-3')}\`.`);
  });

  test('a pod that predates the last edit of the template is restarted', () =>
    expect(absentee(emptied('new'))).toContain(`To apply the current pod template, run \`${deletePod}\`.`));

  test('the advice omits steps that the operator takes itself', () => {
    const world = emptied().spec({ replicas: 4, scaling: { addMembers: true } });
    expect(absentee(world)).not.toContain('member add');
    expect(rowMessage(world.member('etcd-3', 'Nonvoter').responds('etcd-3', {}), 'etcd-3')).not.toContain('promote');
  });

  test('after a lost disk, the hint to empty the volume again stays once the learner is added', () => {
    const world = withPeerUrls(afterLostDisk(scaledBackUp({ startup: fixedPeers(4) })));
    const hint = `If it has not joined after a minute, ${deleteBoth}`;
    expect(absentee(world)).toBe(`Joining: Its volume was lost, and its old member was removed. ${add} ${hint}`);
    world.configuration.push(added);
    expect(rowMessage(world, 'again')?.endsWith(hint)).toBe(true);
  });
});

test('the advice for a member that was added and has not started ends once it has run', () => {
  const world = scaledBackUp();
  world.configuration.push(added);
  expect(rowMessage(world, 'again')).toContain(deleteBoth);
  world.configuration = [...world.configuration.slice(0, -1), { ...added, neverRan: false }];
  expect(rowMessage(world, 'again')).not.toContain('delete');
});

describe('a desired pod whose member something else removed', () => {
  const removedByOthers = () =>
    cluster()
      .set('etcd', { claims: ['data'], replicas: 4 })
      .voters(3)
      .hangs('etcd-3');
  const crashLooping =
    /^CrashLooping: The pod is crash-looping and is not a member\. .*Check `kubectl logs -n db etcd-3`/;

  test('may only be starting', () => {
    const world = verifiedBy('quorumRead', removedByOthers);
    expect(absentee(world)).toBe(silent);
    expect(syncOf(world)).toMatchObject({ status: 'True' });
    world.configuration.push(added);
    expect(rowMessage(world, 'again')).not.toContain('back up');
    expect(rowMessage(world.pod('etcd-3', { crashLooping: true }), 'again')).toContain('back up');
  });

  test.each(['quorumRead', 'comparison'] as const)('makes the cluster not Ready once it crash-loops (%s)', (proof) => {
    const world = verifiedBy(proof, removedByOthers).pod('etcd-3', { crashLooping: true });
    expect(absentee(world)).toMatch(crashLooping);
    expect(absentee(world)).not.toContain('delete');
    expect(world.status.conditions?.[0]).toMatchObject({ type: 'Ready', status: 'False', reason: 'MemberMissing' });
  });
});

describe('a pod that responds, lists itself as a member and follows no leader', () => {
  const responding = (world: Cluster, view: Partial<View> = {}): Cluster => {
    const own = { id: 'etcd-3', name: 'etcd-3', suffrage: 'Voter', address: '' } as const;
    return world.responds('etcd-3', { leaderId: null, configuration: [...world.configuration, own], ...view });
  };

  test('is on old data if the operator removed its member', () =>
    expect(absentee(responding(scaledBackUp()))).toBe(`${oldData} To empty its volume, ${deleteBoth}`));

  test('may still join if something else removed it, if it lists only others, or if it has a leader', () => {
    const world = verifiedBy('quorumRead', () =>
      cluster()
        .set('etcd', { claims: ['data'], replicas: 4 })
        .voters(3),
    );
    expect(absentee(responding(world))).toMatch(/^Joining: /);
    expect(absentee(scaledBackUp().responds('etcd-3', { leaderId: null }))).toMatch(/^Joining: /);
    expect(absentee(scaledBackUp().responds('etcd-3', {}))).toMatch(/^Joining: /);
  });
});

test('PVCs are read only for removed members whose pods are desired, or are next', () => {
  const read = (world: Cluster) => pvcsOfInterest(world.observe(), world.settings());
  expect(
    read(
      cluster()
        .set('etcd', { claims: ['data'] })
        .voters(3),
    ),
  ).toEqual([]);
  const world = scaledBackUp({}, 2).set('other').missing('gone');
  expect(read(world).toSorted()).toEqual(['data-etcd-3', 'data-etcd-4']);
  const sized = (replicas: number) => world.spec({ replicas, scaling: { statefulSet: 'etcd' } });
  expect(read(sized(3))).toEqual(['data-etcd-3']);
  expect(read(sized(3).scale('etcd', 3))).toEqual([]);
  expect(read(sized(5))).toEqual(['data-etcd-3']);
});

test('a template that keeps removed pods from joining is reported before any scale-down', () => {
  const warningsOf = (replicas: number, startup: Startup = bootstraps) => {
    const { status } = verifiedBy('quorumRead', () =>
      cluster().set('etcd', { replicas, startup }).voters(replicas),
    ).reconcile();
    const safety = status.conditions?.find(({ type }) => type === 'ScaleDownSafe')?.message;
    return [status.statefulSets?.[0]?.scaleDownWarning, safety].map(
      (text) => text?.includes('cannot be undone') === true,
    );
  };
  expect(warningsOf(3)).toEqual([true, true]);
  expect(warningsOf(1)).toEqual([false, false]);
  expect(warningsOf(3, fixedPeers(3))).toEqual([false, false]);
});

describe('a start-up that the pod template does not show', () => {
  test('is reported as unknown before the PVC is named', () => {
    expect(absentee(scaledBackUp({ startup: undefined }))).toMatch(
      /does not show how the pod starts\. Delete nothing until .*--initial-cluster-state=existing.* data-etcd-3/,
    );
  });

  test('is a warning before any scale-down, which a script that adds the member is not', () => {
    const warning = (startup: Startup | undefined) =>
      scaledBackUp({ startup }).reconcile().status.statefulSets?.[0]?.scaleDownWarning;
    expect(warning(undefined)).toMatch(/may not be reversible: the pod template does not show how its pods start/);
    expect(warning({ kind: 'addsItself', source: 'declared' })).toBeUndefined();
  });
});

test('a removal keeps its pod although another replica has dropped the member from the status first', () => {
  const world = verifiedBy('quorumRead', () => cluster().set('etcd').voters(4).settled());
  const { id } = world.send();
  world.status = { ...world.status, members: world.status.members?.filter((member) => member.id !== id) ?? [] };
  expect(world.notMember('etcd-3').reconcile().status.removals).toMatchObject([{ member: id, pod: 'etcd-3' }]);
});

test('no PVC is named for deletion while the voters that hold its data are stopping', () =>
  expect(absentee(scaledBackUp().terminating('etcd-1').terminating('etcd-2'))).toMatch(
    /^OldData: [^`]* Back the volume up before you replace it/,
  ));
