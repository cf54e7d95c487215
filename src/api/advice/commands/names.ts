import { z } from 'zod';

import { objectName, stepNames } from '../../step-fields.ts';

const site = { namespace: objectName, raftCluster: objectName } as const;

/** The schema of a step with these names. */
export function named<Key extends keyof typeof stepNames | keyof typeof site>(...keys: readonly Key[]) {
  const all = { ...stepNames, ...site };
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- `fromEntries` forgets the keys
  const shape = Object.fromEntries(keys.map((key) => [key, all[key]])) as Pick<typeof all, Key>;
  return z.object(shape).readonly();
}
