import { expect, test } from '@jest/globals';

import { bypassKey, disruptionGuardKey } from '../../../src/api/disruption-guard.ts';
import type { BypassFlags } from '../../../src/cli/commands/bypass.ts';
import { current, given, type Harness, risky } from '../fakes/held-rollout.ts';

test.each<[string, Partial<Harness>, BypassFlags, RegExp]>([
  ['without a risk', {}, {}, /^healthy .*rollout status/],
  ['with --yes', { rollouts: risky }, { yes: true }, /^healthy .*Warning: PVC data-db-0/],
  ['once confirmed', { rollouts: risky, prompt: async () => 'y' }, {}, /^healthy .*Warning: PVC data-db-0/],
  ['while suspended', { spec: { suspend: true } }, {}, /^healthy .*rollout status/],
  ['after conflicts', { failures: [409, 409] }, {}, /^healthy/],
  ['although admission lags', { deniedSyncs: 2 }, {}, /^healthy .*rollout status/],
])('the rollout continues %s', async (_, state, flags, output) => {
  const harness = given(state);
  expect(await harness.run(flags)).toMatch(output);
  expect(harness.podRevision).toBe('new');
});

test.each<[string, Partial<Harness>, BypassFlags, RegExp]>([
  ['with a risk and no terminal', { rollouts: risky }, {}, /^findings .*PVC data-db-0.*--yes/],
  ['if the user declines', { rollouts: risky, prompt: async () => '' }, {}, /^findings .*Not confirmed/],
  [
    'if only another revision was checked',
    { rollouts: [{ ...current, revision: 'a' }] },
    {},
    /^findings .*not checked/,
  ],
  ['in a dry run', {}, { dryRun: true }, /^healthy .*revision new.*Dry run/],
  ['in a dry run with a risk', { rollouts: risky }, { dryRun: true }, /^findings .*PVC data-db-0/],
  ['without a rollout', { podRevision: 'new' }, {}, /^healthy .*no guarded StatefulSet/],
  ['with OnDelete', { strategy: 'OnDelete' }, {}, /^findings .*raft restart sts\/db .*--outdated/],
  ['with the guard off', { spec: { disruptionGuard: { evictions: true } } }, {}, /^healthy .*not enabled/],
  ['with the guard lifted', { clusterAnnotations: { [disruptionGuardKey]: 'disabled' } }, {}, /^healthy .*lifted/],
])('nothing is written %s', async (_, state, flags, output) => {
  const harness = given(state);
  expect(await harness.run(flags)).toMatch(output);
  expect(harness.annotations).toEqual({});
});

test('a confirmation does not apply to a template that changed during the prompt', async () => {
  const harness = given({ rollouts: risky });
  harness.prompt = async () => {
    harness.generation++;
    return 'y';
  };
  expect(await harness.run()).toMatch(/^findings .*has changed/);
  expect(harness.annotations).toEqual({});
});

test.each<[string, (harness: Harness) => unknown, RegExp]>([
  ['the operator is down', () => undefined, /^unknown .*may be down, or/],
  ['the status lacks the fields', (harness) => (harness.rollouts = undefined), /^unknown .*older.*CRD/],
  ['the user interrupts', (harness) => harness.interruption.abort(), /^unknown .*Interrupted/],
  ['the template changes', (harness) => harness.generation++, /^findings .*has changed/],
])('the request is removed if %s', async (_, effect, output) => {
  const harness: Harness = given({ onSleep: () => void effect(harness) });
  expect(await harness.run()).toMatch(output);
  expect(harness.annotations).toEqual({ [bypassKey]: null });
});

test('a request that cannot be removed is reported with the command', async () => {
  const harness: Harness = given({ onSleep: () => void (harness.failures = [503]) });
  expect(await harness.run()).toContain(`kubectl annotate sts/db -n demo ${bypassKey}-`);
});

test('a second run keeps the request, needs no confirmation, and wakes the controller again', async () => {
  const harness = given({ rollouts: risky, deniedSyncs: Infinity });
  expect(await harness.run({ yes: true })).toContain('has not replaced another pod');
  const request = harness.annotations[bypassKey];
  harness.deniedSyncs = harness.wakes;
  expect(await harness.run()).toMatch(/^healthy .*rollout status/);
  expect([harness.annotations[bypassKey], harness.podRevision]).toEqual([request, 'new']);
});
