import { expect, test } from '@jest/globals';

import { status } from '../../../src/cli/commands/status.ts';
import { screenText } from '../../../src/cli/report/screen.ts';
import { statefulSets } from '../../../src/kube/resource.ts';
import { BrokenStore } from '../fakes/broken-store.ts';
import { etcdContainer, fakeCluster } from '../fakes/fake-cluster.ts';
import { crashed, etcd, iso, printed, storeWith } from '../logs/printed.ts';
import { screen } from '../report/screen.ts';

test.each([
  [3, 1, 'with'],
  [7, 1, 'without'],
])('after %d→%d, one screen has the check and the command that restores quorum, %s the table', (from, to, table) => {
  const store = new BrokenStore({ type: 'Etcd', sets: { 'milvus-etcd': from } });
  store.world.scale('milvus-etcd', to).leader(undefined);
  const { terminal, written } = screen({ isTTY: true, env: { NO_COLOR: '1', TERM: 'dumb' } });
  terminal.print(screenText(store.reportOn('StatefulSet'), 0, (lines) => terminal.fits(lines)));
  expect(written.out.trimEnd().split('\n').length).toBeLessThan(24);
  expect(written.out.match(/(?<=^ {4}).*/gm)).toEqual([
    'kubectl get pvc -n db',
    `kubectl scale statefulset/milvus-etcd -n db --replicas=${from}`,
  ]);
  expect(/^MEMBER /m.test(written.out)).toBe(table === 'with');
});

test.each(['StatefulSet', 'RaftCluster'] as const)(
  'after 5→3 and a crash, the screen of a %s has the scale-up',
  async (kind) => {
    const fatal = {
      level: 'fatal',
      msg: 'cannot access data directory',
      error: 'open /data/.touch: input/output error',
    };
    const recording = { ...etcd('killed'), exitCode: 1, log: `${iso(etcd('killed').end)} ${JSON.stringify(fatal)}\n` };
    const store = storeWith(recording, 0, 5);
    store.world.set('etcd', { isParallel: true }).scale('etcd', 3).leader(undefined);
    for (const pod of store.pods) store.world.pvcs.set(`data-${pod}`, { createdAt: 0 });
    store.stop('etcd-2', crashed(recording));
    const shown = (await printed(store, kind, recording)).screen;
    expect(shown).toMatch(/At least 1 of etcd-2, etcd-3, etcd-4 must.*Repair etcd-2.*kubectl scale .* --replicas=5/);
    expect(shown.includes('kubectl get pvc')).toBe(kind === 'StatefulSet');
  },
);

test.each([
  [300, 'OrderedReady', true],
  [5, 'OrderedReady', false],
  [300, 'Parallel', false],
])('a first pod that is silent for %d s under %s is blamed on the policy: %s', async (seconds, policy, isBlamed) => {
  const startedAt = iso(Date.now() - 1000 * seconds);
  const containerStatuses = [{ name: 'etcd', state: { running: { startedAt } } }];
  const conditions = [{ type: 'Ready', status: 'False' }];
  const { session, written } = await fakeCluster({
    containers: [etcdContainer],
    pods: [() => [504, '']],
    podStatuses: { 0: { phase: 'Running', podIP: '127.0.0.1', conditions, containerStatuses } },
  });
  const [set] = await session.api.list(statefulSets, {});
  Object.assign(set?.spec ?? {}, { replicas: 3, podManagementPolicy: policy });
  await status(session, { kind: 'StatefulSet', names: ['db'] }, {});
  expect(written.out.includes('podManagementPolicy: OrderedReady')).toBe(isBlamed);
});
