import { describe, expect, jest, test } from '@jest/globals';

import type { StatusFlags } from '../../../src/cli/commands/status.ts';
import type { Workload } from '../../../src/cli/discover/workloads.ts';
import { procedures } from '../../../src/cli/replace/plan/procedures.ts';
import type { Replacement } from '../../../src/cli/replace/preview.ts';
import type { Subject } from '../../../src/cli/replace/read/subject.ts';
import { Container } from '../../../src/controller/observe/container.ts';
import { fakeNats } from '../fake-nats.ts';
import type { FakeNats } from '../fake-nats.ts';
import { chartPod } from '../nats-chart.ts';
import { previewIn } from './fake-etcd.ts';

describe('NATS', () => {
  async function nats(store: FakeNats, flags: StatusFlags = {}): Promise<Replacement> {
    const volumes = [
      ...chartPod({}).volumes.filter(({ name }) => name !== 'nats-js'),
      { name: 'nats-js', emptyDir: {} },
    ];
    const ready = { phase: 'Running', podIP: '127.0.0.1', conditions: [{ type: 'Ready', status: 'True' }] };
    const fake = await fakeNats({ ...store, cluster: { output: 'json', volumes, podStatuses: [ready, ready, ready] } });
    jest.spyOn(fake.session.clock, 'sleep').mockResolvedValue();
    return previewIn(fake, { replace: 'db-2', ...flags });
  }

  test('a stream with one replica is named, and its loss can be accepted', async () => {
    const store = { streams: { ONLY: [2], SAFE: [0, 1, 2] } };
    const losses = [expect.stringMatching(/may not get back .*: APP.ONLY\.$/)];
    expect(await nats(store)).toMatchObject({ verdict: 'findings', losses, commands: [] });
    const accepted = await nats(store, { acceptDataLoss: true });
    expect(accepted).toMatchObject({ verdict: 'healthy', summary: expect.stringContaining('may lose data'), losses });
    expect(accepted.commands[0]).toContain('--pod=db-2 --accept-data-loss');
  });

  test('a fuller copy is kept, and the short one may be replaced', async () => {
    const store = { streams: { A: [0, 1, 2] } };
    const losses = [expect.stringMatching(/db-2 has messages that db-0 lacks.*APP.A\. Repair the copy on db-0/)];
    expect(await nats({ ...store, messages: [71, 100, 100] })).toMatchObject({
      verdict: 'findings',
      losses,
      commands: [],
    });
    expect(await nats({ ...store, messages: [100, 100, 71] })).toMatchObject({
      summary: 'Replacing db-2 is safe now.',
    });
  });

  test('no flag accepts a replica that is only behind', async () => {
    const replacement = await nats({ streams: { SAFE: [0, 1, 2] }, lagging: [1] }, { acceptDataLoss: true });
    expect(replacement).toMatchObject({ verdict: 'findings', notes: [expect.stringContaining('db-1')], commands: [] });
  });
});

function subjectWith(args: readonly string[], seeds: readonly string[] = []): Subject {
  const workload = {
    container: new Container({ args }, {}),
    hints: {},
    set: { name: 'db', start: 0, replicas: 3, seeds },
  } as unknown as Workload;
  return { workload, pod: { name: 'db-0' }, inspection: { discovered: { group: [workload] } } } as unknown as Subject;
}

test.each([
  [['-bootstrap-expect=3', '-disco-mode=dns'], undefined],
  [['-join=db:4002'], undefined],
  [['-bootstrap-expect=1', '-join=db:4002'], 'findings'],
  [['-bootstrap-expect=$(COUNT)', '-join=db:4002'], 'unknown'],
  [[], 'unknown'],
])('an empty rqlite pod with %j has the objection %s', (args, verdict) => {
  expect(Reflect.get(procedures.Rqlite(subjectWith(args)), 'verdict')).toBe(verdict);
});

test('the first writer of Arc needs another seed, and may bootstrap even then', () => {
  expect(procedures.Arc(subjectWith([], ['db-0.db:9100']))).toMatchObject({ verdict: 'findings' });
  expect(procedures.Arc(subjectWith([], ['db-0.db:9100', 'db-1.db:9100']))).toMatchObject({
    losses: [expect.stringContaining('second cluster')],
  });
});

test('Weaviate is refused', () => {
  expect(procedures.Weaviate(subjectWith([]))).toMatchObject({ verdict: 'unknown' });
});
