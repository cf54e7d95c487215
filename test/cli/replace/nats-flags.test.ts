import { expect, test } from '@jest/globals';

import type { ReplaceFlags } from '../../../src/cli/commands/replace.ts';
import type { Forward } from '../../../src/cli/kube/port-forward.ts';
import type { FakeNats } from '../fakes/fake-nats.ts';
import { fakeNats } from '../fakes/fake-nats.ts';
import { chartConfig, chartPod } from '../fakes/nats-chart.ts';
import { store } from './world/api-server.ts';
import { pause, World } from './world/world.ts';

const replicated = { streams: { SAFE: [0, 1, 2] } };
const single = { streams: { SAFE: [0, 1, 2], ONLY: [2] } };

/** Returns the world, and a way to replace db-2 in it. */
async function natsWith(nats: FakeNats, state: 'live' | 'down') {
  const [all, two] = await Promise.all([fakeNats(nats), fakeNats({ ...nats, running: 2 })]);
  const { containers, volumes } = chartPod({});
  const otherStore = {
    containers: JSON.parse(JSON.stringify(containers).replaceAll('"nats-js"', '"data"')) as object[],
    volumes: volumes.filter(({ name }) => name !== 'nats-js'),
  };
  const world = World.of({ otherStore });
  Object.assign(store(world.state, 'configmaps', 'nats-config', { spec: {} }), { data: chartConfig({}) });
  if (state === 'down') world.fail('db-2');
  world.pass(pause);
  world.after('delete persistentvolumeclaims', () => world.recover());
  const forward: Forward = async (to) => ('db-2' in world.state.cluster.running ? all : two).session.forward(to);
  const replace = async (flags: Partial<ReplaceFlags> = {}) =>
    world.replace('db-2', { yes: true, ...flags }, { forward });
  return { world, replace };
}

test.each(['live', 'down'] as const)('a pod that is %s needs no flag if the others have everything', async (state) => {
  const { world, replace } = await natsWith(replicated, state);
  expect(await replace()).toMatchObject({ verdict: 'healthy', text: expect.stringContaining('To delete it') });
  expect(world.state.newVolumes).toEqual(['db-2']);
});

test.each<readonly [string, FakeNats, 'live' | 'down']>([
  ['APP/ONLY', single, 'live'],
  ['No running pod has a copy of APP/ONLY', single, 'down'],
  ['a copy of consumer billing of APP/SAFE', { ...replicated, hiddenConsumers: ['billing'] }, 'down'],
  ['cannot list its consumers', { ...replicated, hiddenConsumers: 'refused' }, 'down'],
  ['What only db-2 holds is unknown', { ...replicated, users: { app: 'secret' } }, 'down'],
])('--no-backup accepts no loss, and no deletion is offered after one: %s', async (loss, nats, state) => {
  const { world, replace } = await natsWith(nats, state);
  expect((await replace({ backup: false })).err).toMatch(new RegExp(`${loss}[^]*pass --accept-data-loss`));
  expect((await replace({ dryRun: true })).out).toMatch(new RegExp(`Steps: [^]*Needs --accept-data-loss: .*${loss}`));
  expect(world.writes).toEqual([]);
  const accepted = await replace({ acceptDataLoss: true });
  expect(accepted).toMatchObject({ verdict: 'healthy', out: expect.stringContaining('pv-db-2. Keep it') });
  expect(accepted.out).not.toContain('To delete it');
});

test('a backup with the only copy is not erased to make room', async () => {
  const { world, replace } = await natsWith(single, 'live');
  world.state.maxVolumes = 3;
  const flags = { acceptDataLoss: true, timeout: 3 * pause } as const;
  expect((await replace(flags)).err).toMatch(/add room\. That backup may have the only copy/);
  expect((await replace({ ...flags, backup: false })).out).toContain('is kept despite --no-backup');
  expect(world.object('persistentvolumes', 'pv-db-2').spec['persistentVolumeReclaimPolicy']).toBe('Retain');
});
