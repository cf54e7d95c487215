import { expect, test } from '@jest/globals';

import { cluster } from '../cluster.ts';
import { sharded } from '../sharded.ts';

function scaling(replicas: number, version: string) {
  const world = cluster().set('arc', { replicas: 5, statusReplicas: 5 }).voters(5).spec({ replicas });
  const { step, status } = sharded(world, ...Array<string>(5).fill(version)).pass();
  return { to: step?.to, scaled: status.conditions?.find(({ type }) => type === 'Scaled') };
}

test('no step down starts if the removal after it could destroy data', () =>
  expect(scaling(3, '2.0')).toMatchObject({
    to: undefined,
    scaled: { reason: 'ScalingBlocked', message: expect.stringContaining('version 2.0 reassigns') },
  }));

test('a version that leaves data alone scales down', () => expect(scaling(3, '1.0').to).toBe(4));

test('every version scales up', () => expect(scaling(6, '2.0').to).toBe(6));
