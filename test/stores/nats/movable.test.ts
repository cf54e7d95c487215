import { readFileSync } from 'node:fs';

import { describe, expect, test } from '@jest/globals';

import { streamSettingsOf, verifiedSettings } from '../../../src/stores/nats/movable.ts';
import { readReplicas } from '../../../src/stores/nats/replicas.ts';
import { drawPlan } from '../../e2e/nats-search/plan.ts';
import { laneSeeds, seedsIn, traitsOf } from '../../e2e/nats-search/tally.ts';
import { ids, Replay } from './recordings.ts';

async function groupOf(replay: Replay, withConsumers = false) {
  const placement = await readReplicas(replay.nodes(), withConsumers);
  if (placement.kind !== 'known') throw new Error(placement.cause);
  return placement.groups[0];
}

const withSetting = (name: string, value: unknown, server?: string) =>
  new Replay('all running').setStream(`config.${name}`, value, server);

describe('every setting that may be moved', () => {
  test('is drawn by the long lane of the search, on a server that leaves', () => {
    const moved = seedsIn(laneSeeds.long)
      .map((seed) => drawPlan(seed, '2.15'))
      .filter(({ hasUniqueTag }) => !hasUniqueTag)
      .flatMap(({ streams, target }) => streams.filter(({ on }) => on?.some((ordinal) => ordinal >= target) ?? true));
    const serverDefaults = ['discard=old', 'compression=none'];
    const drawn = new Set([...serverDefaults, ...moved.flatMap(({ config }) => traitsOf(config))]);
    const allowed = [...verifiedSettings].flatMap(([name, values]) => values?.map((each) => `${name}=${each}`) ?? name);
    expect(allowed.filter((setting) => !drawn.has(setting))).toEqual([]);
  });

  test('is on the store page', () => {
    const [, section = ''] =
      /## Which streams are moved\n(.*?)\n#/s.exec(readFileSync('docs/guides/scale-down-nats.md', 'utf8')) ?? [];
    const names = [...verifiedSettings.keys()].flatMap((name) => name.split('.'));
    expect(names.filter((name) => !section.includes(`\`${name}\``))).toEqual([]);
  });
});

describe('a stream', () => {
  test.each<[string, unknown]>([
    ['retention', 'workqueue'],
    ['compression', 's2'],
    ['mirror', { name: 'A', filter_subject: 'a.>' }],
    ['sources', [{ name: 'A' }, { name: 'B', opt_start_seq: 4 }]],
    ['placement', { cluster: 'nats' }],
    ['mirror', null],
    ['new_flag', false],
    ['new_list', []],
  ])('may be moved with %s %j', async (name, value) =>
    expect((await groupOf(withSetting(name, value)))?.immovable).toBeUndefined(),
  );

  test.each<[string, unknown, string]>([
    ['new_flag', true, 'the setting new_flag'],
    ['new\nflag', 1, 'the setting new?flag~'],
    ['persist_mode', 'async', 'the setting persist_mode'],
    ['retention', 'forever', 'retention forever'],
    ['compression', 'zstd', 'compression zstd'],
    ['placement', { zone: 'a' }, 'the setting placement.zone'],
    ['mirror', { name: 'A', external: { api: '$JS.hub.API' } }, 'the setting mirror.external'],
    ['sources', [{ name: 'A' }, { name: 'B', consumer: { name: 'C' } }], 'the setting sources.consumer'],
  ])('is not moved with %j %j', async (name, value, cause) =>
    expect((await groupOf(withSetting(name, value)))?.immovable).toEqual({
      cause: expect.stringContaining(cause),
      fact: { kind: 'SettingUnverified' },
    }),
  );

  test('is not moved while any replica still has interest retention', async () =>
    expect((await groupOf(withSetting('retention', 'interest', 'nats-2')))?.immovable).toMatchObject({
      command: { command: { kind: 'SetLimitsRetention', values: ['R3'] }, user: 'a user of account APP' },
      losesData: true,
    }));

  test.each<[string, object, boolean]>([
    ['has max_age and allows TTLs', {}, true],
    ['has no max_age', { max_age: 0 }, false],
    ['allows no TTLs', { allow_msg_ttl: false }, false],
    ['has delete markers', { subject_delete_marker_ttl: 1e9 }, false],
    ['is in memory', { storage: 'memory' }, false],
  ])('may lose messages that never expire in a restart: it %s', async (_, settings, expires) => {
    const replay = new Replay('all running');
    for (const [name, value] of Object.entries({ max_age: 1e9, allow_msg_ttl: true, ...settings }))
      replay.setStream(`config.${name}`, value);
    expect((await groupOf(replay))?.expiresOnRestart).toBe(expires || undefined);
  });

  test.each<[readonly string[], readonly string[]]>([
    [[' SSD'], ids.slice(0, 2)],
    [['ssd', 'eu'], [ids[0]]],
    [['ssd', '!EU'], [ids[1]]],
    [['hdd'], []],
  ])('with the tags %j goes only to servers that satisfy them', async (tags, receivers) => {
    const replay = withSetting('placement', { tags })
      .set('/varz', 'tags', ['ssd', 'eu'], 'nats-0')
      .set('/varz', 'tags', ['ssd'], 'nats-1');
    expect((await groupOf(replay))?.receivers).toEqual(receivers.toSorted());
  });
});

describe('a consumer', () => {
  const durable = { durable_name: 'C', num_replicas: 1, mem_storage: true };
  const listed = (config: object, cluster = {}) =>
    new Replay('all running').setStream('consumer_detail', [{ name: 'C', config, cluster }], 'nats-3');

  test.each<[string, Replay, boolean | undefined]>([
    ['has one replica in memory', listed(durable), true],
    [
      'is on a stream in memory',
      listed({ ...durable, mem_storage: false }).setStream('config.storage', 'memory'),
      true,
    ],
    ['inherits one replica', listed({ ...durable, num_replicas: 0 }).setStream('config.num_replicas', 1), true],
    ['is getting more replicas', listed({ ...durable, num_replicas: 3 }, { desired: {} }), false],
    ['follows a stream that is', listed({ ...durable, num_replicas: 0 }).setStream('cluster.desired', {}), false],
    ['inherits three replicas', listed({ ...durable, num_replicas: 0 }), undefined],
    ['is on disk', listed({ ...durable, mem_storage: false }), undefined],
    ['is ephemeral', listed({ ...durable, durable_name: undefined }), undefined],
    ['feeds a mirror', listed({ ...durable, sourcing: true }), undefined],
  ])('is judged if it %s', async (_, replay, isSingle) =>
    expect((await groupOf(replay, true))?.volatileConsumers).toEqual(
      isSingle === undefined ? undefined : [{ name: 'C', member: ids[3], isSingle }],
    ),
  );

  const replicated = () => listed({ durable_name: 'C' });

  test.each<[string, Replay, boolean]>([
    ['inherits three replicas', replicated(), true],
    ['is ephemeral', listed({ num_replicas: 1 }), true],
    ['has one replica', listed({ durable_name: 'C', num_replicas: 1 }), false],
    ['is getting more replicas', listed({ durable_name: 'C' }, { desired: {} }), false],
    ['is on a stream with two replicas', replicated().setStream('config.num_replicas', 2), false],
    ['is on an interest stream', replicated().setStream('config.retention', 'interest'), false],
  ])('decides whether a server may return empty if it %s', async (_, replay, isRestored) =>
    expect((await groupOf(replay, true))?.copies?.length).toBe(isRestored ? 3 : undefined),
  );

  const ofInterest = (config: object) => listed(config).setStream('config.retention', 'interest');

  test.each<[string, Replay, boolean]>([
    ['in memory', ofInterest({ durable_name: 'C', mem_storage: true }), true],
    ['ephemeral and in memory', ofInterest({ mem_storage: true }), true],
    ['on a stream in memory', ofInterest({ durable_name: 'C' }).setStream('config.storage', 'memory'), true],
    ['on disk', ofInterest({ durable_name: 'C' }), false],
    ['on a stream with one replica', ofInterest({ mem_storage: true }).setStream('config.num_replicas', 1), false],
    ['on a work queue', listed({ mem_storage: true }).setStream('config.retention', 'workqueue'), false],
  ])('decides whether a restart discards messages if it is %s', async (_, replay, drops) =>
    expect((await groupOf(replay, true))?.dropsOnRestart).toEqual(drops ? [ids[3]] : undefined),
  );

  test.each([true, false])('is requested only on demand (%s)', async (withConsumers) => {
    const replay = new Replay('all running');
    const placement = await readReplicas(replay.nodes(), withConsumers);
    expect(replay.events.some((event) => event.includes('consumers=1'))).toBe(withConsumers);
    expect('omitsConsumers' in placement).toBe(!withConsumers);
  });
});

test('a stream in memory is marked while its replicas change', async () => {
  const replay = withSetting('storage', 'memory');
  expect(await groupOf(replay)).not.toHaveProperty('isChangingInMemory');
  expect(await groupOf(replay.setStream('cluster.desired', {}))).toMatchObject({ isChangingInMemory: true });
});

test('a source that is null has no settings', () => expect(streamSettingsOf({ sources: [null] })).toEqual([]));
