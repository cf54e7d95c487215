/** A start script that cannot add its member, as in Bitnami's charts after a volume is lost. */
import { describe, expect, test } from '@jest/globals';

import { followedBy } from '../../stores/logs/recordings.ts';
import { replayed } from '../../stores/logs/replayed.ts';
import type { BrokenStore } from '../fakes/broken-store.ts';
import { iso, printed, storeWith } from './printed.ts';

const exits = replayed.MemberStillListed;
const waits = replayed['MemberStillListed in a script that waits'];

function storeWithWaitingScript(): BrokenStore {
  const store = storeWith(waits);
  const startup = { kind: 'addsItself', source: 'bitnami', waitsForPeers: true } as const;
  store.world.set('etcd', { replicas: 3, revision: 'old', claims: ['data'], startup });
  store.world.pod('etcd-2', { revision: 'old', ready: false, startedAt: 0 });
  store.fail('etcd-2', 'unreachable', 'connection refused');
  return store;
}

describe.each(['StatefulSet', 'RaftCluster'] as const)('in a %s', (kind) => {
  test.each([
    ['exits', exits, () => storeWith(exits)],
    ['waits', waits, storeWithWaitingScript],
    [
      'is about to be refused again',
      followedBy(waits, '{"level":"warn","msg":"retrying of unary invoker failed"}'),
      storeWithWaitingScript,
    ],
  ])('a script that %s leads to the replacement', async (_, recording, store) => {
    const { screen, nextStep } = await printed(store(), kind, recording);
    expect(screen).toMatch(/beside its old one: Error: etcdserver: .*kubectl raft replace .*--pod=etcd-2/);
    expect(nextStep).toMatchObject({ cause: 'MemberStillListed', steps: [{ kind: 'ReplaceMember' }] });
  });

  test.each([
    ['json', '{"level":"fatal","msg":"cannot access data directory"}'],
    ['console', `${iso(exits.end)}\tfatal\tetcdmain/etcd.go:201\tcannot access data directory`],
  ])('the refusal does not explain a server that started after it, with --log-format=%s', async (_, line) => {
    const recording = followedBy(exits, line);
    const { screen } = await printed(storeWith(recording), kind, recording);
    expect(screen).toMatch(/The cause is unknown.*cannot access data directory/);
    expect(screen).not.toContain('raft replace');
  });

  test('a pod without a member has the error quoted, and is not said to have an old one', async () => {
    const store = storeWith(exits);
    store.world.configuration = store.world.configuration.filter(({ name }) => name !== 'etcd-2');
    const { all } = await printed(store, kind, exits);
    expect(all).toContain('unhealthy cluster');
    expect(all).not.toContain('MemberStillListed');
  });

  test("a script's own error is quoted with its command, and the full report offers the replacement", async () => {
    const line = 'The disk is empty, but a member has run here. Take it out: etcdctl member remove 8e9e05c52164694d';
    const recording = followedBy({ ...exits, log: '' }, line);
    const { screen, all } = await printed(storeWith(recording), kind, recording);
    expect(screen).toContain(line);
    expect(screen).toContain('-o wide');
    expect(all).toMatch(/kubectl raft replace .*--pod=etcd-2/);
  });

  test('without quorum, nothing is replaced', async () => {
    const { all } = await printed(storeWith(exits, 2), kind, exits);
    expect(all).toContain('unhealthy cluster');
    expect(all).not.toMatch(/MemberStillListed|raft replace/);
  });
});
