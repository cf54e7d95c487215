import { describe, expect, test } from '@jest/globals';

import { assess } from '../../../src/membership/assess/assess.ts';
import { unhangStep } from '../../../src/membership/diagnose/pods/repair.ts';
import { judgedStep, stopVerdict } from '../../../src/membership/diagnose/pods/stop-verdict.ts';
import type { PodFacts } from '../../../src/membership/model/observation.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { all } from '../plan/disruption/guarded.ts';
import type { Change } from '../plan/disruption/guarded.ts';
import { deletingPvc, withoutPvc } from '../storage.ts';

/** Three voters on PVCs that were read. Their storage was not. */
function store(data: 'log' | 'files' = 'log'): Cluster {
  const world = cluster()
    .set('arc', { replicas: 3, revision: 'old', claims: ['data'] })
    .voters(3);
  if (data === 'files')
    world.environment = { ...world.environment, traits: { ...world.environment.traits, data: { kind: 'files' } } };
  for (const pod of all) {
    world.storage.set(pod, undefined);
    world.pvcs.set(`data-${pod}`, { createdAt: 1 });
  }
  return world;
}

const withoutQuorum = (world = store()) => world.leader(undefined).hangs('arc-1', 'arc-2');

function verdictOn(world: Cluster, deletion: Parameters<typeof stopVerdict>[0] = { pods: ['arc-2'] }): string {
  const verdict = stopVerdict(deletion, assess(world.context()));
  return verdict ? (verdict.loss ?? 'loses nothing') : 'left out';
}

const pod = (facts: Partial<PodFacts>) => (world: Cluster) => world.pod('arc-2', facts);
const watching = (deletingPvcs: readonly string[]) => (world: Cluster) =>
  world.facts({ budgets: { kind: 'known', own: undefined, others: [], deletingPvcs } }).pvcs.clear();

const doubts: readonly (readonly [string, Change])[] = [
  ['it has no PVC', pod({ pvcVolumes: '' })],
  ['its data directory is not on a PVC', pod({ hasDataOutsidePvcs: true })],
  ['its data directory may be on an emptyDir', pod({ hasEmptyDir: true })],
  ['its StatefulSet has no volumeClaimTemplates', (world) => world.set('arc', { claims: [] })],
  ['the new template may keep it in another place', pod({ revision: 'older' })],
  ['PVC data-arc-2 was not read', (world) => world.pvcs.delete('data-arc-2')],
  ['PVC data-arc-2 was not read', (world) => world.pvcs.set('data-arc-2', 'unreadable')],
  ['PVC data-arc-2 is being deleted', (world) => world.pvcs.set('data-arc-2', { createdAt: 1, isDeleting: true })],
  ['PVC data-arc-2 is being deleted', (world) => world.pvcs.set('data-arc-2', 'absent')],
  ['PVC data-arc-2 is being deleted', watching(['data-arc-2'])],
  [
    'its StatefulSet has whenScaled: Delete',
    (world) => world.set('arc', { replicas: 2, deletesClaims: true }).pod('arc-2'),
  ],
  ['it has no PVC', (world) => world.storage.set('arc-2', withoutPvc)],
];

describe('without a quorum, deleting hung pods', () => {
  const hung = { pods: ['arc-1', 'arc-2'] };

  test.each<[string, Change]>([
    ['were read', () => undefined],
    ['are watched', watching([])],
    ['go only with a scale-down', (world) => world.set('arc', { deletesClaims: true })],
  ])('loses nothing if their data is on PVCs that %s', (_, change) => {
    const world = withoutQuorum();
    change(world);
    expect(verdictOn(world, hung)).toBe('loses nothing');
  });

  test.each(doubts)('is left out if of one, %s', (_, change) => {
    const world = withoutQuorum();
    change(world);
    expect(verdictOn(world, hung)).toBe('left out');
  });

  test('leaves a pod that is its own only seed for last', () => {
    const world = withoutQuorum().set('arc', { isParallel: true, seeds: ['arc-1.arc:9100'] });
    const advised = (pods: readonly string[]) => unhangStep(pods, assess(world.context()))?.command;
    expect(advised(hung.pods)).toMatchObject({ pods: ['arc-2'] });
    expect(advised(['arc-1'])).toMatchObject({ pods: ['arc-1'] });
  });

  test('is left out if a pod belongs to no StatefulSet of the store', () => {
    const assessed = assess(withoutQuorum().context());
    const { facts } = assessed.context;
    const stranger = { ...(facts.pods.get('arc-2') as PodFacts), name: 'other-0' };
    const context = { ...assessed.context, facts: { ...facts, pods: new Map([...facts.pods, ['other-0', stranger]]) } };
    expect(stopVerdict({ pods: ['arc-1', 'other-0'] }, { ...assessed, context })).toBeUndefined();
  });
});

describe('beside a quorum, deleting a pod', () => {
  test.each(doubts)('names the files that it may lose if %s', (cause, change) => {
    const world = store('files');
    change(world);
    expect(verdictOn(world)).toContain(`That may lose data. The data of pod arc-2 may not survive a restart: ${cause}`);
  });

  test('loses nothing of a log, whatever its storage', () =>
    expect(verdictOn(pod({ hasEmptyDir: true })(store()))).toBe('loses nothing'));

  test('loses nothing if it is scaled away and keeps its PVC', () =>
    expect(verdictOn(store('files').set('arc', { replicas: 2 }).pod('arc-2'))).toBe('loses nothing'));

  test('goes by its own StatefulSet', () =>
    expect(verdictOn(store('files').set('read', { replicas: 1, claims: [] }))).toBe('loses nothing'));

  test('loses nothing if it is gone', () =>
    expect(verdictOn(store('files').pod('arc-2', 'absent'))).toBe('loses nothing'));

  test('is left out if the quorum needs the pods that it erases', () => {
    const world = pod({ pvcVolumes: '' })(store());
    expect(verdictOn(world, { pods: ['arc-1', 'arc-2'] })).toBe('left out');
  });

  test('is a step that may lose data if that deletes its volume', () => {
    const world = store();
    const command = { kind: 'DeletePods', namespace: 'db' } as const;
    const stepIn = () =>
      judgedStep({ ...command, pods: ['arc-2'], overrides: [] }, { lead: 'Run' }, assess(world.context()));
    expect(stepIn()).toMatchObject({ risk: 'MayLoseQuorum' });
    world.storage.set('arc-2', deletingPvc('arc-2'));
    expect(stepIn()).toMatchObject({ risk: 'MayLoseData', tail: expect.stringContaining('Back up its data first.') });
    withoutQuorum(world);
    expect(stepIn()).toBeUndefined();
  });
});

describe('deleting a PVC', () => {
  const pvcs = ['data-arc-2'];

  test('needs a verified quorum, even if its pod is gone', () => {
    expect(verdictOn(store().pod('arc-2', 'absent'), { pvcs })).toBe('loses nothing');
    expect(verdictOn(store().leader(undefined).pod('arc-2', 'absent'), { pvcs })).toBe('left out');
  });

  test('needs a leader that has committed its configuration', () => {
    const assessed = assess(store().pod('arc-2', 'absent').context());
    const context = { ...assessed.context, state: { ...assessed.context.state, committed: undefined } };
    expect(stopVerdict({ pvcs }, { ...assessed, context })).toBeUndefined();
  });

  test('needs a quorum that does not depend on its pod', () =>
    expect(verdictOn(store().hangs('arc-1'), { pvcs })).toBe('left out'));

  test('names what exists only there', () =>
    expect(verdictOn(store('files'), { pvcs })).toMatch(/PVC data-arc-2 is deleted\. .* only copy of files/));
});

test.each([
  [['arc-1', 'arc-2'], 'loses nothing'],
  [[], 'left out'],
])('beside a sole voter, with the removed members %j, deleting an old volume: %s', (removed, verdict) => {
  const world = store().notMember('arc-1').notMember('arc-2').hangs('arc-1', 'arc-2');
  const at = '2027-01-01T00:00:00Z';
  const about = { result: 'Removed', startedAt: at, finishedAt: at, answer: '', evidence: '' } as const;
  world.status = { ...world.status, removals: removed.map((name) => ({ ...about, member: name, pod: name })) };
  world.environment = { ...world.environment, traits: { ...world.environment.traits, rejoins: false } };
  expect(verdictOn(world, { pods: ['arc-1'], pvcs: ['data-arc-1'] })).toBe(verdict);
});
