import { expect, test } from '@jest/globals';

import { status } from '../../../src/cli/commands/status.ts';
import { recorded } from '../../stores/logs/recordings.ts';
import { etcdContainer, fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';
import { fakeNats } from '../fakes/fake-nats.ts';

test.each([
  ['proxy', [{ containerPort: 2379 }]],
  ['linkerd-proxy', []],
])('status quotes the log of the store’s container beside %s, and keeps its verdict', async (sidecar, ports) => {
  const { log, end, exitCode } = recorded('etcd-3.7', 'unknown-flag');
  const at = new Date(end).toISOString();
  const terminated = { exitCode, reason: 'Error', startedAt: at, finishedAt: at };
  const containerStatuses = [
    { name: sidecar, ready: true, state: { running: {} } },
    { name: 'etcd', restartCount: 3, state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState: { terminated } },
  ];
  const run = async (logs: Record<string, string>) => {
    const { session, written } = await fakeCluster({
      containers: [
        { name: sidecar, image: 'proxy' },
        { ...etcdContainer, ports },
      ],
      pods: [() => [502, '']],
      podStatuses: { 0: { phase: 'Running', podIP: '127.0.0.1', containerStatuses } },
      logs,
    });
    return { verdict: await status(session, { kind: 'StatefulSet', names: ['db'] }, {}), text: written.out };
  };
  const [quoted, silent] = [await run({ 'db-0': log }), await run({})];
  expect(quoted.text).toContain('db-0: Its log shows a bad setting: flag provided but not defined: -root-password.');
  expect(quoted.text).toContain('kubectl logs -n demo db-0 -c etcd');
  expect(silent.text).toContain('db-0: The cause is unknown. Its log is empty.');
  expect(quoted.verdict).toBe(silent.verdict);
});

test('status masks the password of an account user, and no other word', async () => {
  const at = '2027-01-01T00:00:00Z';
  const containerStatuses = [{ name: 'nats', state: { terminated: { exitCode: 1, reason: 'Error', finishedAt: at } } }];
  const secrets = [{ metadata: metadataOf('users'), data: { lister: btoa('canary') } }];
  const { session, written } = await fakeNats({
    cluster: {
      pods: [() => [502, '']],
      podStatuses: { 0: { phase: 'Running', podIP: '127.0.0.1', containerStatuses } },
      logs: { 'db-0': `${at} [FTL] unexpected canary in line 3` },
      objects: { secrets },
    },
  });
  const accountUsersSecret = { flag: '--account-users-secret', name: 'users' };
  await status(session, { kind: 'StatefulSet', names: ['db'] }, { accountUsersSecret });
  expect(written.out).toContain('unexpected *** in line 3');
  expect(written.out).not.toContain('canary');
});
