import { describe, expect, test } from '@jest/globals';

import { Forbidden } from '../../../src/cli/kube/api.ts';
import { KubeError } from '../../../src/kube/kube-error.ts';
import { pods } from '../../../src/kube/resource.ts';
import { recorded } from '../../stores/logs/recordings.ts';
import { replayed } from '../../stores/logs/replayed.ts';
import type { BrokenStore } from '../fakes/broken-store.ts';
import { crashed, etcd, printed, running, storeWith } from './printed.ts';

describe.each(['StatefulSet', 'RaftCluster', 'RaftCluster of an older operator'] as const)('in a %s', (kind) => {
  describe.each([1, 2, 3])('with %d of three pods down', (count) => {
    test.each([
      ['bad-url', 'BadSetting', 'CorrectSettings', 'invalid value "…" for flag -listen-client-urls'],
      [
        'full-disk',
        'DiskFull',
        'EnlargeVolumes',
        'failed to commit tx: write /data/etcd/member/snap/db: no space left on device',
      ],
    ])('%s is quoted, and never leads to a replacement', async (name, cause, first, line) => {
      const output = await printed(storeWith(etcd(name), count), kind, etcd(name));
      expect(output.findings.find((each) => each.cause === cause)?.evidence).toMatchObject([{ text: line }]);
      expect(output.screen).toContain(line);
      expect([output.nextStep?.cause, output.nextStep?.steps[0]?.kind]).toEqual([cause, first]);
      expect(output.all).not.toMatch(/raft replace|member remove|may have lost its volume/);
    });
  });

  test('a torn write is put down to a full disk only if the repair had no space', async () => {
    const full = replayed['DiskFull while it repairs a torn write'];
    const output = await printed(storeWith(full), kind, full);
    expect(output.screen).toMatch(/shows a full disk: .*no space left on device.*Enlarge the volume/);
    expect(output.all).not.toMatch(/raft replace|member remove/);

    const broken = { ...full, log: full.log.replace('no space left on device', 'input/output error') };
    expect((await printed(storeWith(broken), kind, broken)).nextStep?.cause).toBe('CauseUnknown');
  });

  test('a start script that fails is not taken for lost data', async () => {
    const output = await printed(storeWith(replayed.StartScriptFails), kind, replayed.StartScriptFails);
    expect(output.nextStep?.cause).toBe('StartScriptFails');
    expect(output.all).not.toMatch(/raft replace|member remove|may have lost its volume/);
  });

  test.each(['copy', 'copy-without-volumes'])('a restored %s is not taken for lost data', async (name) => {
    const output = await printed(storeWith(etcd(name), 3), kind, etcd(name));
    expect(output.screen).toMatch(/another namespace: .*http:\/\/etcd-\d\.etcd\.original\.svc/);
    expect(output.nextStep?.cause).toBe('OtherNamespace');
    expect(output.all).not.toMatch(/raft replace|member remove|VolumeEmpty|VolumeDamaged/);
  });

  test('damage on a majority is quoted, and adds no step', async () => {
    const recording = etcd('damaged-database');
    const [output, without] = [
      await printed(storeWith(recording, 2), kind, recording),
      await printed(storeWith(recording, 2), kind, recording, () => ''),
    ];
    expect(output.screen).toContain('failed to open database: invalid database');
    expect(output.nextStep?.steps).toEqual(without.nextStep?.steps);
    expect(output.all).not.toContain('raft replace');
  });
});

describe.each(['StatefulSet', 'RaftCluster'] as const)('in a %s', (kind) => {
  test.each(['damaged-database', 'damaged-log'])(
    '%s on Weaviate leads to a backup, and never to a replacement',
    async (name) => {
      const recording = recorded('weaviate-1.39.0', name);
      const output = await printed(storeWith(recording), kind, recording);
      expect(output.findings.find(({ cause }) => cause === 'VolumeDamaged')?.steps).toMatchObject([
        { kind: 'BackUpVolume' },
        { kind: 'ShowContainerLog' },
      ]);
      expect(output.nextStep?.cause).toBe('VolumeDamaged');
      expect(output.all).not.toMatch(/--replace|raft replace|member remove|kubectl delete/);
    },
  );

  test.each([
    ['damaged-database', 'VolumeDamaged'],
    ['empty-volume', 'VolumeEmpty'],
    ['removed', 'MemberRemoved'],
  ])('%s leads to the replace command, and only that has no condition', async (name, cause) => {
    const output = await printed(storeWith(etcd(name)), kind, etcd(name));
    expect(output.findings.map((each) => each.cause)).toContain(cause);
    expect(output.nextStep?.steps.map((each) => [each.kind, each.condition])).toEqual([['ReplaceMember', undefined]]);
    expect(output.all).not.toContain('If its log');
    const risky = output.findings.flatMap(({ steps }) => steps).filter(({ risk }) => risk !== 'Reads');
    expect(risky.filter(({ condition }) => condition === undefined).map((each) => each.kind)).toEqual([
      'ReplaceMember',
    ]);
  });

  test('a blocked peer port is named beside peers that have run for long', async () => {
    const recording = etcd('blocked-restarted');
    const { screen: shown } = await printed(storeWith(recording), kind, recording);
    expect(shown).toMatch(/etcd-2: Its log shows that it cannot reach etcd-[01]: .*:2380: i\/o timeout/);
  });
});

describe('an unreachable peer', () => {
  const recording = etcd('blocked-restarted');

  test.each<[string, (store: BrokenStore, pod: string) => void]>([
    ['is down', (store, pod) => store.stop(pod, crashed(etcd('killed')))],
    ['has just started', (store, pod) => store.run(pod, running(pod, recording.end - 20_000))],
    ['has another address now', (store, pod) => store.run(pod, { ...running(pod, 0), podIP: '10.9.9.9' })],
  ])('is no cause if it %s', async (_, change) => {
    const store = storeWith(recording, 1, 5);
    change(store, 'etcd-1');
    const { findings, requests } = await printed(store, 'StatefulSet', recording, (pod) =>
      pod === 'etcd-4' ? recording.log.replaceAll('10.0.0.10', '10.0.0.11') : '',
    );
    expect(requests.map(({ pod }) => pod)).toContain('etcd-4');
    expect(findings.map(({ cause }) => cause)).not.toContain('PeerUnreachable');
  });

  test('is a cause while it runs', async () => {
    const log = recording.log.replaceAll('10.0.0.10', '10.0.0.11');
    const { findings } = await printed(storeWith(recording, 1, 5), 'StatefulSet', recording, () => log);
    expect(findings.map(({ cause }) => cause)).toContain('PeerUnreachable');
  });

  test('is found in the log of the leader, if its own has nothing', async () => {
    const log = recording.log.replaceAll('10.0.0.11', '10.0.0.12');
    const output = await printed(storeWith(recording), 'StatefulSet', recording, (pod) =>
      pod === 'etcd-2' ? '' : log,
    );
    expect(output.screen).toMatch(/etcd-2: The log of etcd-[01] shows that it cannot reach etcd-2/);
  });
});

test('a store with a leader of its own may span namespaces', async () => {
  const recording = etcd('copy-without-volumes');
  const { findings } = await printed(storeWith(recording), 'StatefulSet', recording);
  expect(findings.map(({ cause }) => cause)).toContain('VolumeEmpty');
});

describe('requests', () => {
  const recording = etcd('bad-url');

  test('are bounded, and only for the containers that fail', async () => {
    const one = await printed(storeWith(recording), 'RaftCluster', recording);
    expect(one.requests).toMatchObject([
      { pod: 'etcd-2', container: 'store', tailLines: 200, limitBytes: 2 ** 19, timeout: 5000 },
    ]);
    expect((await printed(storeWith(recording, 7, 7), 'RaftCluster', recording)).requests).toHaveLength(5);
  });

  test('are not sent for a healthy store, or a container that ran out of memory', async () => {
    const store = storeWith(recording, 0);
    expect((await printed(store, 'RaftCluster', recording)).requests).toEqual([]);
    store.stop('etcd-2', crashed(recording, 'OOMKilled'));
    expect((await printed(store, 'RaftCluster', recording)).requests).toEqual([]);
  });

  test('name a log that was cut off', async () => {
    const output = await printed(storeWith(recording), 'RaftCluster', recording, () =>
      recording.log.padEnd(2 ** 19, '\n'),
    );
    expect(output.screen).toContain('etcd-2: Could not read the log. Its lines are too long.');
  });

  test.each([
    [
      new Forbidden({ verb: 'get', resource: pods, subresource: 'log', namespace: 'db' }),
      'Missing permission: get pods/log in namespace db.',
    ],
    [new KubeError('timeout', 'GET pods/log: timed out'), 'GET pods/log: timed out.'],
  ])('that fail are named once: %s', async (error, reason) => {
    const output = await printed(storeWith(recording, 2), 'RaftCluster', recording, () => {
      throw error;
    });
    expect(output.screen).toContain(`etcd-0, etcd-1, etcd-2: Could not read the log. ${reason}`);
  });
});
