import { expect, test } from '@jest/globals';

import { status } from '../../src/cli/commands/status.ts';
import type { ReportData } from '../../src/cli/report/data.ts';
import { ManualClock } from '../kube/manual-clock.ts';
import { etcdContainer, fakeCluster, metadataOf } from './fake-cluster.ts';

function warning(uid: string, reason: string, note: string, secondsAgo = 10) {
  const deprecatedLastTimestamp = new Date(new ManualClock().now().wall - secondsAgo * 1000).toISOString();
  return { metadata: metadataOf(note), regarding: { uid }, reason, note, deprecatedLastTimestamp };
}

async function causesOf(pod: 'missing' | 'pending', events: readonly ReturnType<typeof warning>[], forbidden = '') {
  const { session, written } = await fakeCluster({
    containers: [etcdContainer],
    pods: [() => [502, '']],
    podStatuses: { 0: { phase: 'Pending' } },
    objects: { events, ...(pod === 'missing' && { pods: [] }) },
    forbidden: [forbidden],
    output: 'json',
  });
  await status(session, { kind: 'StatefulSet', names: ['db'] }, {});
  return (JSON.parse(written.out) as ReportData).notes.filter((note) => /Kubernetes reports|the events/.test(note));
}

test('the newest warning of a StatefulSet says why its pod is missing', async () => {
  const events = [warning('db', 'FailedCreate', 'exceeded quota', 60), warning('db', 'FailedCreate', 'forbidden')];
  expect(await causesOf('missing', events)).toEqual(['StatefulSet db: Kubernetes reports: forbidden.']);
});

test('the warning of a pod says why it has not started', async () => {
  const events = [warning('db-0', 'FailedMount', 'secret "tls" not found')];
  expect(await causesOf('pending', events)).toEqual([expect.stringMatching(/^db-0: .* secret .* not found\.$/)]);
});

test.each([
  ['is old', warning('db-0', 'FailedMount', 'timed out', 3000)],
  ['is about an earlier pod of that name', warning('other', 'FailedMount', 'timed out')],
  ['repeats the status', warning('db-0', 'FailedScheduling', 'no node')],
])('an event that %s is left out', async (_, event) => expect(await causesOf('pending', [event])).toEqual([]));

test('events that cannot be read are named', async () => {
  expect(await causesOf('missing', [], 'list events')).toEqual([expect.stringContaining('Could not read the events.')]);
});
