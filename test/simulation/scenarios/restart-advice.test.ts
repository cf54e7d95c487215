import { expect, test } from '@jest/globals';

import { namespace } from '../world/world.ts';
import { runScenario } from './run-scenario.ts';
import { scenario } from './scenario.ts';

test.each(['responds', 'hangs'])(
  'restarting a removed node that %s risks data only once its PVC is deleted',
  async (state) => {
    const options = { replicas: 4, store: 'Arc' } as const;
    const advised = scenario('22c', 'a removed node keeps running', options, async (stage) => {
      const advises = (pattern: RegExp) =>
        stage.shows(String(pattern), ({ absentees }) => pattern.test(absentees?.[0]?.message ?? ''));
      await stage.healthy();
      void stage.store.node('arc-3').leave();
      await stage.shows('three voters', ({ voters }) => voters === 3);
      if (state === 'hangs') stage.pods.freeze('arc-3');
      await advises(/kubectl delete pod arc-3 -n arc`\.$/);
      stage.world.kubernetes.volumes.deleteClaim(namespace, 'arc-3');
      await advises(/may lose data.*PVC data-arc-3 is being deleted/);
    });
    expect((await runScenario(advised, { seed: 1, store: 'Arc' })).failures).toEqual([]);
  },
);
