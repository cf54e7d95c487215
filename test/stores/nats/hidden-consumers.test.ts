import { expect, test } from '@jest/globals';

import type { ReplicaGroup } from '../../../src/membership/model/evidence.ts';
import type { AdminNode } from '../../../src/stores/common/driver.ts';
import { withHiddenConsumers } from '../../../src/stores/nats/hidden-consumers.ts';
import { readReplicas } from '../../../src/stores/nats/replicas.ts';
import { readReport } from '../../../src/stores/nats/report.ts';
import { Replay } from './recordings.ts';

const subject = '$JS.API.CONSUMER.NAMES.R3';
const page = (...consumers: readonly string[]) => ({ total: consumers.length, offset: 0, consumers });
const reporting = (replay: Replay, ...names: readonly string[]) =>
  replay.setStream(
    'consumer_detail',
    names.map((name) => ({ name, config: {} })),
  );

async function groupIn(nodes: readonly AdminNode[]): Promise<ReplicaGroup> {
  const placement = await readReplicas(nodes, true, undefined, true);
  const group = placement.kind === 'known' && placement.groups.find(({ name }) => name === 'APP/R3');
  if (!group) throw new Error('The stream was not read');
  return group;
}

test.each([
  ['is reported', [page('shared')], []],
  ['is on the stopped server', [page('shared', 'single'), page('shared', 'single')], ['single']],
  ['is deleted meanwhile', [page('brief', 'shared'), page('shared')], []],
  ['cannot be listed again', [page('single'), { error: {} }], ['single']],
  ['cannot be listed', [{ error: {} }], undefined],
  ['is in a response without a list', [{ total: 0, offset: 0 }], undefined],
])('a consumer that %s', async (_, responses, expected) => {
  const replay = reporting(new Replay('nats-3 stopped'), 'shared').onRequest(subject, () => responses.shift());
  expect([(await groupIn(replay.nodes())).hiddenConsumers, replay.openConnections]).toEqual([expected, 0]);
});

test('a consumer that is created after the reports is not hidden', async () => {
  const replay = new Replay('nats-3 stopped');
  replay.onRequest(subject, () => {
    reporting(replay, 'new');
    return page('new');
  });
  expect((await groupIn(replay.nodes())).hiddenConsumers).toEqual([]);
});

test('nothing is known without the client port', async () => {
  const nodes = new Replay('nats-3 stopped').nodes().map(({ http, origin, timeout }) => ({ http, origin, timeout }));
  expect((await groupIn(nodes)).hiddenConsumers).toBeUndefined();
});

test('nothing is listed while every server reports, or for too many streams', async () => {
  const replay = new Replay('all running').onRequest(subject, () => page());
  const group = await groupIn(replay.nodes());
  const many = Array.from({ length: 1001 }, () => group);
  const reports = [await readReport(replay.node('nats-1'), true)];
  await withHiddenConsumers(many, replay.node(), reports, async () => reports);
  expect(replay.events.filter((event) => event.startsWith(subject))).toEqual([]);
});
