import { expect, test } from '@jest/globals';

import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { sharded } from '../sharded.ts';

test.each(['CrashLoopBackOff', 'NodeLost', 'Unschedulable'])(
  'a pod with shards is not to be replaced for %s',
  (problem) => {
    const stepsIn = (world: Cluster) => {
      world.set('arc').voters(3).reconcile();
      world.pod('arc-1', { problem, stopped: 'all', ready: false });
      world.responds('arc-1', { kind: 'failed', failure: 'unreachable', message: 'connection refused' });
      const { findings = [] } = world.after(60_000).reconcile().status;
      return findings.flatMap(({ steps = [] }) => steps.map(({ kind }) => kind));
    };
    const [replacement, ...others] = stepsIn(cluster());
    expect([replacement, others.length]).toEqual(['ReplaceMember', 1]);
    expect(stepsIn(sharded(cluster()))).toEqual(others);
  },
);
