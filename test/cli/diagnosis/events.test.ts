import { expect, jest, test } from '@jest/globals';

import { render } from '../../../src/api/advice/message.ts';
import { raftClusterSpec } from '../../../src/api/raftcluster.ts';
import { status } from '../../../src/cli/commands/status.ts';
import { podFailure } from '../../../src/cli/diagnosis/pod-failure.ts';
import type { ReportData } from '../../../src/cli/report/data.ts';
import { projectPod } from '../../../src/controller/cache/projections.ts';
import { settingsOf } from '../../../src/membership/model/settings.ts';
import { ManualClock } from '../../kube/manual-clock.ts';
import { etcdContainer, fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';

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
  expect(await causesOf('pending', events)).toEqual([expect.stringMatching(/^db-0: .* secret "tls" not found\.$/)]);
});

test.each([
  ['is old', warning('db-0', 'FailedMount', 'timed out', 3000)],
  ['is about an earlier pod of that name', warning('other', 'FailedMount', 'timed out')],
  ['repeats the status', warning('db-0', 'FailedScheduling', 'no node')],
])('an event that %s is left out', async (_, event) => expect(await causesOf('pending', [event])).toEqual([]));

test.each([
  [60, true],
  [-60, false],
])('%d s after its grace period, the finalizers of a pod are named: %s', (seconds, isNamed) => {
  const metadata = { ...metadataOf('db-0'), deletionTimestamp: '2027-01-01T00:00:00Z' };
  const readAt = Date.parse(metadata.deletionTimestamp) + seconds * 1000;
  const facts = {
    finalizers: ['example.com/backup'],
    spec: undefined,
    hasNeverRun: false,
    phase: 'Terminating',
    readAt,
  };
  const spec = raftClusterSpec.parse({ store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }] });
  const failure = podFailure(
    { ...projectPod({ metadata, status: { phase: 'Succeeded' } }), ...facts },
    settingsOf('demo', spec),
  );
  expect(render(failure?.cause ?? '')).toBe(
    `The pod is terminating.${isNamed ? ' Its grace period is over, and these finalizers hold it: example.com/backup.' : ''}`,
  );
});

test('events that cannot be read are named', async () => {
  expect(await causesOf('missing', [], 'list events')).toEqual([expect.stringContaining('Could not read the events.')]);
});

test.each([
  [2, 2],
  [7, 5],
])('of %d Pending pods, only the events of %d are listed', async (length, listed) => {
  const { session } = await fakeCluster({
    containers: [etcdContainer],
    pods: Array.from({ length }, () => () => [502, ''] as const),
    podStatuses: Array.from({ length }, () => ({ phase: 'Pending' })),
  });
  const list = jest.spyOn(session.api, 'list');
  await status(session, { kind: 'StatefulSet', names: ['db'] }, {});
  expect(list.mock.calls.filter(([{ plural }]) => plural === 'events').map(([, query]) => query.fieldSelector)).toEqual(
    Array.from({ length: listed }, (_, ordinal) => `type=Warning,regarding.uid=db-${ordinal}`),
  );
});
