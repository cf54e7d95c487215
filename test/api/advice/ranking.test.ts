import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import type { Finding } from '../../../src/api/advice/finding.ts';
import { nextStep } from '../../../src/api/advice/ranking.ts';
import { step } from '../../../src/api/advice/step.ts';
import type { Step } from '../../../src/api/advice/step.ts';

const seeded = { seed: 1, numRuns: 1000 };
const names = { namespace: 'db', pods: ['db-0'] };
const replace = step({ kind: 'ReplaceMember', ...names, raftCluster: 'db' }, { lead: 'run' });
const changes = [
  replace,
  step({ kind: 'RestartPods', ...names, statefulSet: 'db' }, { lead: 'run' }),
  step({ kind: 'EnlargeVolumes', pods: names.pods }, { lead: 'enlarge it' }),
];
const reads = [
  step({ kind: 'ShowLog', ...names }, { lead: 'run' }),
  step({ kind: 'LookAtPod', ...names }, { lead: 'run' }),
];

/** A step to read, or a change on a condition, perhaps with a sequel that has no condition of its own. */
const group = fc.oneof(
  fc.constantFrom(...reads).map((each): Step[] => [each]),
  fc
    .tuple(fc.constantFrom(...changes), fc.subarray(changes))
    .map(([first, sequels]): Step[] => [
      { ...first, condition: 'If that is the cause' },
      ...sequels.map((each) => ({ ...each, isSequel: true }) as const),
    ]),
);

const symptom: fc.Arbitrary<Finding> = fc.record({
  source: fc.constantFrom('Container', 'QuorumUnknown', 'Pod', 'Member', 'Suggestion'),
  cause: fc.constantFrom('PodNotRunning', 'MayHaveLostDisk', 'InRange', 'CauseUnknown'),
  subjects: fc.constant(names.pods),
  state: fc.constant('It fails.'),
  steps: fc.array(group, { maxLength: 3 }).map((groups) => groups.flat()),
});

test('without evidence for a cause, the next step only reads, and there is one if any finding has one', async () => {
  await fc.assert(
    fc.property(fc.array(symptom, { maxLength: 5 }), (findings) => {
      const risks = nextStep(findings)?.steps.map(({ risk }) => risk) ?? [];
      const canRead = findings.some(({ steps }) => steps.some(({ risk }) => risk === 'Reads'));
      expect(risks).toEqual(canRead ? ['Reads'] : []);
    }),
    seeded,
  );
});

test('with evidence, the change is the next step, whatever symptoms rank below it', async () => {
  const evident = (cause: string): Finding => ({
    source: 'Container',
    cause,
    subjects: [],
    state: '',
    steps: [replace],
  });
  const causes = fc.constantFrom('MemberRemoved', 'VolumeEmpty', 'VolumeUnreachable');
  await fc.assert(
    fc.property(causes, fc.array(symptom, { maxLength: 5 }), (cause, findings) => {
      expect(nextStep([evident(cause), ...findings])?.steps).toEqual([replace]);
    }),
    seeded,
  );
});
