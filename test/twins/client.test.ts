import { expect, test } from '@jest/globals';

import { Client } from './client.ts';
import type { Pod } from './cluster-view.ts';
import { judge, type Outcome } from './judge/judge.ts';
import { endpointsAmong } from './service.ts';

type State = 'ready' | 'unready' | 'terminating';

/** Every process accepts writes, whatever the state of its pod. The first write is sent while all pods are Ready. */
async function outcomeOf(states: readonly State[], isUpdated: boolean): Promise<Outcome> {
  const running = states.map((_, pid) => ({
    key: `a/nats-${pid}` as const,
    uid: `${pid}`,
    address: '',
    ready: true,
    pid,
  }));
  const written: string[] = [];
  const store = {
    collections: ['file'],
    write: async (_pod: unknown, _collection: string, id: string) => void written.push(id),
    read: async () => written,
  };
  let pods = states.map((_, ordinal) => podIn('ready', ordinal));
  const client = new Client({ namespace: 'a', running: () => running }, store, () => endpointsAmong(running, pods));
  client.tick();
  pods = states.map(podIn);
  for (let second = 0; second < 30; second++) client.tick();
  return { ...(await client.finish()), isUpdated, isReady: false, excused: 0, idle: 0 };
}

function podIn(state: State, ordinal: number): Pod {
  const deletion = state === 'terminating' && { deletionTimestamp: '2026-01-01T00:00:00Z' };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `nats-${ordinal}`, uid: `${ordinal}`, ...deletion },
    status: { conditions: [{ type: 'Ready', status: state === 'unready' ? 'False' : 'True' }] },
  };
}

test('a store without a Ready pod is not serving, and its data is still read back', async () => {
  const outcome = await outcomeOf(['unready', 'unready', 'terminating'], true);
  expect(outcome).toMatchObject({ isServing: false, outage: 30, kept: ['file/0'], lost: [] });
});

test('holding a never-Ready template at one pod is better than giving it to all', async () => {
  const guarded = await outcomeOf(['ready', 'ready', 'unready'], false);
  const plain = await outcomeOf(['unready', 'unready', 'unready'], true);
  expect(judge(guarded, plain, 20)).toEqual({
    verdict: 'better',
    reasons: ['plain is not serving', 'plain was down for 30s longer'],
  });
});
