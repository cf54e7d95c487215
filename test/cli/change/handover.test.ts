import { describe, expect, test } from '@jest/globals';

import { bypassGuard } from '../../../src/cli/commands/bypass.ts';
import { liftGuard } from '../../../src/cli/commands/guard.ts';
import { suspend } from '../../../src/cli/commands/suspend.ts';
import { current, given, risky } from '../fakes/held-rollout.ts';
import type { Harness } from '../fakes/held-rollout.ts';

const needed = [{ ...current, quorumRisk: 'Kubernetes would stop pod db-0 next.' }];
const outdatedPolicy = ['not-suspended'];

const hasWritten = ({ changes, annotations }: Harness) => changes.length + Object.keys(annotations).length > 0;

describe.each([
  ['guard bypass', bypassGuard],
  ['guard lift', liftGuard],
  ['suspend, under the policy of version 0.3.0,', suspend],
])('%s before a pod that quorum needs', (_, command) => {
  const held = (state: Partial<Harness> = {}) => given({ rollouts: needed, policy: outdatedPolicy, ...state });

  test('warns a script, and keeps its exit status', async () => {
    const harness = held();
    expect(await harness.run({}, command)).toMatch(/^healthy .*Warning: Kubernetes would stop pod db-0/);
    expect(hasWritten(harness)).toBe(true);
  });

  test.each([
    ['n', {}, 'findings', false],
    ['y', {}, 'healthy', true],
    ['n', { yes: true }, 'healthy', true],
    ['y', { dryRun: true }, 'healthy', false],
  ] as const)('with the reply %s and %j ends as %s', async (reply, flags, verdict, isChanged) => {
    const harness = held({ prompt: async () => reply });
    expect(await harness.run(flags, command)).toMatch(new RegExp(`^${verdict} .*would stop pod db-0`));
    expect(hasWritten(harness)).toBe(isChanged);
  });

  test('has no prompt without a risk', async () =>
    expect(await held({ rollouts: [current], prompt: async () => 'n' }).run({}, command)).toMatch(/^healthy/));
});

test.each<[string, Partial<Harness>, RegExp]>([
  ['data is at risk', { rollouts: risky }, /Warning: PVC data-db-0/],
  ['the operator is down', { rollouts: undefined }, /Warning: The operator has not checked/],
])('guard lift warns a script if %s, and wakes the controller', async (_, state, warning) => {
  const harness = given(state);
  expect(await harness.run({}, liftGuard)).toMatch(new RegExp(`^healthy .*${warning.source}`));
  expect(harness.podRevision).toBe('new');
});

test.each<[string, Partial<Harness>, RegExp]>([
  ['the spec is invalid', { spec: { members: [] } }, /^healthy .*Guard lifted.*Warning: Cannot check/],
  ['the StatefulSet may not be patched', { failures: [403] }, /^healthy .*Guard lifted.*annotate statefulset db/],
])('guard lift works although %s', async (_, state, output) => {
  const harness = given(state);
  expect([await harness.run({}, liftGuard), harness.changes.length]).toEqual([expect.stringMatching(output), 1]);
});

test('suspend has no prompt, because the rollout stays held', async () =>
  expect(await given({ rollouts: risky, prompt: async () => 'n' }).run({}, suspend)).toMatch(
    /^healthy .*Rolling updates wait/,
  ));

test('suspend does not rely on a policy that it cannot read', async () =>
  expect(await given({ rollouts: risky, policy: undefined, prompt: async () => 'n' }).run({}, suspend)).toMatch(
    /^findings .*Cannot read the admission policy.*PVC data-db-0/,
  ));
