import { describe, expect, test } from '@jest/globals';

import { recordLifetime } from '../../../src/cli/replace/record.ts';
import { leftoversIn } from './world/outcome.ts';
import { pause, World } from './world/world.ts';

const noBackup = { yes: true, backup: false } as const;
const oldVolumeIn = ({ state }: World) => state.objects['persistentvolumes']?.['pv-db-1'];

function expectReplacedOnce(world: World): void {
  const { violations, newVolumes } = world.state;
  expect([violations, newVolumes, world.etcd.liveVoters.length, leftoversIn(world)]).toEqual([[], ['db-1'], 3, []]);
}

function asNamespaceAdmin(world: World): World {
  for (const permission of ['get persistentvolumes', 'list storageclasses', 'get nodes'])
    world.api.forbidden.add(permission);
  return world;
}

describe('storage with room for three volumes', () => {
  function full(): World {
    const world = World.of();
    world.state.maxVolumes = 3;
    return world;
  }

  async function blocked(): Promise<World> {
    const world = full();
    const { err } = await world.replace('db-1', { yes: true, timeout: 3 * pause });
    expect(err).toMatch(/no room[^]*kubectl raft replace sts\/db -n demo --pod=db-1 --no-backup/);
    expect(oldVolumeIn(world)).toBeDefined();
    return world;
  }

  test('suffices with --no-backup', async () => {
    const world = full();
    expect((await world.replace('db-1', noBackup)).out).toContain('pv-db-1 is not kept');
    expectReplacedOnce(world);
  });

  test.each([0, 2 * recordLifetime])('is freed by the command on the waiting screen, %d ms later', async (delay) => {
    const world = await blocked();
    world.pass(delay);
    expect((await world.replace('db-1', noBackup)).out).toMatch(/may erase it[^]*there is no backup/);
    expectReplacedOnce(world);
  });

  test('keeps the backup while there is no quorum', async () => {
    const world = await blocked();
    world.fail('db-2');
    await world.replace('db-1', { ...noBackup, timeout: 3 * pause });
    expect(oldVolumeIn(world)).toBeDefined();
  });

  test("keeps a volume that is Retain by the user's own policy", async () => {
    const world = full();
    world.object('persistentvolumes', 'pv-db-1').spec['persistentVolumeReclaimPolicy'] = 'Retain';
    await world.replace('db-1', { ...noBackup, timeout: 3 * pause });
    expect([oldVolumeIn(world) !== undefined, world.writes]).toEqual([
      true,
      expect.not.arrayContaining(['patch persistentvolumes pv-db-1']),
    ]);
  });
});

describe('the admin of one namespace', () => {
  test('continues a replacement without repeating --no-backup', async () => {
    const world = asNamespaceAdmin(World.of());
    await world.after('etcd remove', () => world.interrupt()).replace('db-1', noBackup);
    expect(world.state.newVolumes).toEqual([]);
    await world.replace('db-1');
    expectReplacedOnce(world);
  });

  test('replaces a pod on a lost node in one run', async () => {
    const world = asNamespaceAdmin(World.of({ stranded: 'db-1' }));
    const conditions = world.object('pods', 'db-1').status?.['conditions'] as object[];
    conditions.push({ type: 'ContainersReady', status: 'True' });
    expect((await world.replace('db-1', noBackup)).out).toMatch(/Make sure that the node is off[^]*Force-deleted/);
    expectReplacedOnce(world);
  });

  test('learns every flag from one dry run', async () => {
    const world = asNamespaceAdmin(World.of({ start: 'file' }));
    world.object('persistentvolumeclaims', 'data-db-1').spec['resources'] = { requests: { storage: '20Gi' } };
    const { verdict, out, err } = await world.replace('db-1', { dryRun: true });
    expect(out).toMatch(
      /Steps: [^]*Needs --volume-fits: .*20Gi.*\nNeeds --script-joins: .*\nNeeds --no-backup: You may not/,
    );
    expect(err).toContain('The real run needs --volume-fits and --script-joins and --no-backup.');
    expect([verdict, world.writes]).toEqual(['unknown', []]);
    await world.replace('db-1', { ...noBackup, volumeFits: true, scriptJoins: true });
    expectReplacedOnce(world);
  });
});
