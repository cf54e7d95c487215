import { describe, expect, test } from '@jest/globals';

import type { ReplaceReport } from '../../../src/cli/commands/replace.ts';
import { recordLifetime } from '../../../src/cli/replace/record.ts';
import { previewIn } from './fake-etcd.ts';
import { markDeleted } from './world/api-server.ts';
import { faultsAfterSuccess, harmIn, leftoversIn } from './world/outcome.ts';
import type { Setup } from './world/state.ts';
import { pause, World } from './world/world.ts';

const yes = { yes: true } as const;

describe('the confirmation', () => {
  test.each(['', 'n', 'yy'])('"%s" changes nothing', async (reply) => {
    const world = World.of();
    const { verdict, out, err } = await world.replace('db-1', {}, { prompt: async () => reply });
    expect([verdict, world.writes]).toEqual(['findings', []]);
    expect(out).toContain('Steps: stop the pod, remove member b, delete its PVC');
    expect(err).toContain('Not confirmed');
  });

  test('names the pod and the namespace, and "y" starts the replacement', async () => {
    const world = World.of();
    const questions: string[] = [];
    const prompt = async (question: string) => {
      questions.push(question);
      return 'y';
    };
    await world.replace('db-1', {}, { prompt });
    expect(questions).toEqual(['Replace db-1 in namespace demo? [y/N] ']);
    expect(faultsAfterSuccess(world, 'db-1')).toEqual([]);
  });

  test('needs a terminal or --yes', async () => {
    await expect(World.of().replace('db-1', {})).rejects.toThrow('Pass --yes');
  });
});

test('--dry-run writes nothing, even to continue a killed run', async () => {
  const world = World.of();
  expect(await world.replace('db-1', { dryRun: true, yes: true })).toMatchObject({
    verdict: 'healthy',
    out: expect.stringMatching(/^Plan for pod db-1:[^]*Dry run: nothing was changed\.\n$/),
  });
  expect(world.writes).toEqual([]);
  const killed = await world.killedAfter('patch pods', 'db-1');
  expect(await killed.replace('db-1', { dryRun: true })).toMatchObject({
    verdict: 'findings',
    text: expect.stringMatching(/An earlier run holds this pod[^]*is running, or was killed/),
  });
  expect(killed.writes).toEqual([]);
});

describe('a volume that cannot be kept', () => {
  test.each<readonly [string, Setup, (world: World) => unknown]>([
    ['is an emptyDir', { hasEmptyDir: true }, () => {}],
    ['may not get PersistentVolume pv-db-1', {}, ({ api }) => api.forbidden.add('get persistentvolumes')],
    ['may not patch PersistentVolume pv-db-1', {}, ({ api }) => api.forbidden.add('patch persistentvolumes')],
    ['is being deleted', {}, (world) => markDeleted(world.state, world.object('persistentvolumes', 'pv-db-1'))],
  ])('needs --no-backup besides --yes: %s', async (cause, setup, arrange) => {
    const world = World.of(setup);
    arrange(world);
    const refused = await world.replace('db-1', yes);
    expect([refused.verdict, world.writes]).toEqual(['findings', []]);
    expect(refused.err).toMatch(new RegExp(`${cause}.*pass --no-backup`));
    expect(refused.text).not.toContain('--accept-data-loss');
    for (const flag of [{ backup: false }, { acceptDataLoss: true }] as const) {
      const other = World.of(setup);
      arrange(other);
      const accepted = await other.replace('db-1', { ...yes, ...flag });
      expect(accepted).toMatchObject({ verdict: 'healthy', out: expect.stringMatching(`No backup: .*${cause}`) });
      expect(accepted.out).not.toContain('The old data is on');
      expect([other.state.violations, other.etcd.liveVoters.length]).toEqual([[], 3]);
    }
  });

  test('is not accepted by the flag if the plan did not list it', async () => {
    const world = World.of();
    world.after('delete pods', () => world.api.forbidden.add('get persistentvolumes'));
    const { verdict, err } = await world.replace('db-1', { ...yes, acceptDataLoss: true });
    expect([verdict, err]).toEqual(['findings', expect.stringContaining('did not accept all of this')]);
    expect([world.state.newVolumes, leftoversIn(world)]).toEqual([[], ['Lease']]);
  });
});

test('a pod is not forced if its node fails after the plan was confirmed', async () => {
  const world = World.of({ damaged: ['db-1'] });
  world.after('patch pods', () => (world.object('pods', 'db-1').spec['nodeName'] = 'off'));
  expect((await world.replace('db-1')).err).toContain('the confirmed plan force-deletes no pod');
  expect(world.writes).not.toContain('delete pods db-1');
  expect(leftoversIn(world)).toEqual(['Lease']);
});

test('a pod that would start a second cluster is refused, even with --script-joins', async () => {
  const world = World.of({ start: 'bootstraps' });
  const { verdict } = await world.replace('db-1', { ...yes, scriptJoins: true, timeout: pause });
  expect([harmIn(world, 'db-1'), verdict, world.writes]).toEqual([[], 'findings', []]);
});

test('a start script that cannot be read needs --script-joins', async () => {
  const world = World.of({ start: 'file' });
  expect([(await world.replace('db-1')).verdict, world.writes]).toEqual(['unknown', []]);
  await world.replace('db-1', { ...yes, scriptJoins: true });
  expect(faultsAfterSuccess(world, 'db-1')).toEqual([]);
});

async function planIn(world: World): Promise<string> {
  return String((await previewIn(world.session({ output: 'json' }), { replace: 'db-1' })).plan);
}

test('--plan runs the plan of the preview, continues it, and never runs it twice', async () => {
  const first = World.of();
  const flags = { ...yes, plan: await planIn(first) };
  expect((await first.replace('db-1', { ...yes, plan: 'other' })).err).toContain('The state has changed');
  expect(first.writes).toEqual([]);
  const world = await first.killedAfter('etcd remove', 'db-1');
  expect((await world.replace('db-1', flags)).verdict).toBe('healthy');
  expect((await world.replace('db-1', flags)).err).toContain('The state has changed');
  expect(faultsAfterSuccess(world, 'db-1')).toEqual([]);
});

describe('--no-wait', () => {
  test('ends before the empty pod has started', async () => {
    const world = World.of();
    const { verdict, out } = await world.replace('db-1', { ...yes, wait: false });
    expect([verdict, out]).toEqual(['healthy', expect.stringContaining('Done. Replaced db-1.')]);
    expect(out).not.toContain('To delete it');
    expect(faultsAfterSuccess(world, 'db-1')).toEqual(['db-1 is not a live voter']);
  });

  test('still promotes a learner that it has added', async () => {
    const world = World.of({ start: 'fixed' });
    await world.replace('db-1', { ...yes, wait: false });
    expect(faultsAfterSuccess(world, 'db-1')).toEqual([]);
  });
});

describe('after a run that timed out on the empty pod', () => {
  async function timedOut(): Promise<World> {
    const world = World.of();
    world.after('etcd remove', () => world.fail('db-1'));
    const { verdict, err, out } = await world.replace('db-1', { ...yes, timeout: 2 * pause });
    expect([verdict, err]).toEqual([
      'findings',
      expect.stringMatching(/Run the same command again[^]*Timed out\. Pod db-1/),
    ]);
    expect(out).toContain('The old data is on PersistentVolume pv-db-1.');
    expect(out).not.toContain('To delete it');
    world.recover();
    world.pass(pause);
    return world;
  }
  let cached: Promise<World> | undefined;

  test.each([
    ['only waits for it', 59, async () => ({}), 1],
    ['replaces it again with --start-over', 0, async () => ({ startOver: true }) as const, 2],
    ['replaces it again for the plan of a new preview', 0, async (world: World) => ({ plan: await planIn(world) }), 2],
    ['replaces it again after an hour', 61, async () => ({}), 2],
  ])('the next one %s', async (_, minutes, flagsFor, volumes) => {
    const world = (await (cached ??= timedOut())).fork();
    world.pass(minutes * 60_000);
    const { verdict, out } = await world.replace('db-1', { ...yes, ...(await flagsFor(world)) });
    expect([verdict, world.state.newVolumes.length, leftoversIn(world)]).toEqual(['healthy', volumes, []]);
    expect(out.includes('An earlier run gave it a new volume')).toBe(volumes === 1);
  });
});

test('a finished pod is not replaced again while a later one is unfinished, however long that takes', async () => {
  const first = World.of({ replicas: 5, damaged: ['db-1', 'db-3'] });
  const world = await first.killedAfter('delete persistentvolumeclaims data-db-3', 'db-1,db-3');
  world.pass(7_200_000);
  await world.replace('db-3,db-1');
  expect(faultsAfterSuccess(world, 'db-1,db-3')).toEqual([]);
});

test('JSON has the plan, the steps and the commands for the old volume, and progress goes to stderr', async () => {
  const { out, err } = await World.of().replace('db-0', yes, { output: 'json' });
  const report = JSON.parse(out) as ReplaceReport;
  const kinds = ['RetainVolume', 'TransferLeadership', 'HoldPod', 'StopPod', 'RemoveMember', 'DeletePvc', 'ReleasePod'];
  expect(report).toEqual({
    verdict: 'healthy',
    message: 'Done. Replaced, live and caught up: db-0.',
    plan: [
      {
        pod: 'db-0',
        notes: expect.arrayContaining([expect.stringContaining('pv-db-0')]),
        losses: [],
        isForced: false,
        missingFlags: [],
      },
    ],
    steps: kinds.map((kind) => ({ kind, pod: 'db-0' })),
    replaced: ['db-0'],
    keptVolumes: [
      {
        volume: 'pv-db-0',
        pvc: expect.stringMatching(/^data-db-0-old-/),
        claim: expect.stringMatching(/^kubectl patch pv pv-db-0 .*kubectl create -n demo -f -$/),
        delete: expect.stringMatching(/^kubectl patch pv pv-db-0 .*"Delete"/),
      },
    ],
  });
  expect(err).toContain('Removed member db-0 (a).');
});

test.each([
  'patch pods',
  'delete pods',
  'patch persistentvolumeclaims',
  'delete persistentvolumeclaims',
  'create leases',
])('without the permission to %s, nothing is changed', async (permission) => {
  const world = World.of();
  const before = JSON.stringify(world.state);
  world.api.forbidden.add(permission);
  const { verdict, err } = await world.replace('db-1');
  expect([verdict, err]).toEqual(['unknown', expect.stringContaining(`Missing permission: ${permission}`)]);
  expect(JSON.stringify(world.state)).toBe(before);
});

test('a role that names only the pod and its PVC is enough', async () => {
  const world = World.of();
  world.api.allows = async ({ resource, name = '' }) =>
    resource.plural === 'persistentvolumes' || ['db-1', 'data-db-1'].includes(name);
  await world.replace('db-1');
  expect(faultsAfterSuccess(world, 'db-1')).toEqual([]);
});

test('the plan of a run that continues lists only the remaining steps', async () => {
  const world = await World.of().killedAfter('etcd remove', 'db-1');
  expect((await world.replace('db-1')).out).toContain('Steps: delete its PVC, let Kubernetes recreate the pod.');
});

test('a refusal names the failure of port forwarding', async () => {
  const forward = async () => Promise.reject(new Error('Port forwarding failed: the proxy refused the upgrade.'));
  const { verdict, err } = await World.of().replace('db-1', yes, { forward });
  expect([verdict, err]).toEqual([
    'unknown',
    expect.stringContaining('Pod db-0 was not reached. Port forwarding failed'),
  ]);
});

test("a corrupt member's alarm is cleared after its removal, also by a later run", async () => {
  const first = World.of();
  first.state.cluster.alarms = [11];
  const world = await first.killedAfter('etcd remove', 'db-1');
  await world.replace('db-1');
  expect([world.state.cluster.alarms, faultsAfterSuccess(world, 'db-1')]).toEqual([[], []]);
});

test.each([
  ['the same command continues', 'db-1,db-2', ['db-1', 'db-2']],
  ['a command with more pods is a new case', 'db-1', ['db-1', 'db-1', 'db-2']],
])('hours after a run was interrupted, %s', async (_, first, replaced) => {
  const world = World.of();
  world.onPause = () => void (world.state.newVolumes.length > 0 && world.interrupt());
  await world.replace(first);
  world.onPause = () => {};
  world.pass(2 * recordLifetime);
  expect((await world.replace('db-1,db-2')).verdict).toBe('healthy');
  expect(world.state.newVolumes).toEqual(replaced);
});
