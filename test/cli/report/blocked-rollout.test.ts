import { describe, expect, test } from '@jest/globals';

import { etcd, iso, printed, storeWith } from '../logs/printed.ts';

const killed = etcd('killed');
const entry = { level: 'fatal', msg: 'cannot start', error: 'the setting is not valid, '.repeat(20) };
const logs = {
  'no error': { ...killed, log: '' },
  'several warnings': killed,
  'a long unknown error': { ...killed, exitCode: 1, log: `${iso(killed.end)} ${JSON.stringify(entry)}` },
};

describe.each(['StatefulSet', 'RaftCluster'] as const)('the screen for a %s', (kind) => {
  describe.each(Object.entries(logs))('whose pod crashes with %s', (_, recording) => {
    /** Only etcd-2 has the revision `old`. */
    async function printedWith(revision: string) {
      const store = storeWith(recording);
      // The guard would replace the pod itself.
      store.world.spec({ disruptionGuard: undefined });
      store.world.set('etcd', { revision });
      for (const pod of ['etcd-0', 'etcd-1']) store.world.pod(pod, { revision: 'good', ready: true });
      return printed(store, kind, recording);
    }

    test('fits, and shows the restart once the template is reverted', async () => {
      const { screen, rows, nextStep } = await printedWith('good');
      expect(rows).toBeLessThanOrEqual(24);
      expect(nextStep).toMatchObject({ cause: 'PodBlocksRollout', steps: [{ kind: 'RestartPods' }] });
      expect(screen).toMatch(/on its old template .* kubectl raft restart .*--pod=etcd-2/);
    });

    test('does not blame the rollout while the pod has the current template', async () =>
      expect((await printedWith('old')).all).not.toMatch(/PodBlocksRollout|on its old template/));
  });
});
