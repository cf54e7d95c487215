import { expect, test } from '@jest/globals';

import { PolicyProbe } from '../../../src/controller/budgets/policy-probe.ts';
import type { KubeClient } from '../../../src/kube/kube-client.ts';
import { KubeError } from '../../../src/kube/kube-error.ts';
import type { Resource } from '../../../src/kube/resource.ts';
import { ManualClock } from '../../kube/manual-clock.ts';

function probing() {
  const clock = new ManualClock();
  const state = {
    failures: new Map<string, KubeError>(),
    requests: 0,
    changes: 0,
    validationActions: ['Deny'],
    matchConditions: [{ name: 'requested' }],
  };
  const get = async ({ plural }: Resource) => {
    state.requests++;
    const failure = state.failures.get(plural);
    if (failure) throw failure;
    return {
      metadata: { name: 'policy', uid: 'uid', resourceVersion: '1' },
      spec: { validationActions: state.validationActions, matchConditions: state.matchConditions },
    };
  };
  const probe = new PolicyProbe({ get } as Pick<KubeClient, 'get'>, clock, () => state.changes++);
  const after = async (milliseconds: number) => {
    await clock.advance(milliseconds);
    probe.result();
    await clock.advance(0);
    return probe.result();
  };
  return { probe, state, after };
}

test('an installed policy is read once a minute, and a missing binding is noticed then', async () => {
  const { probe, state, after } = probing();
  expect(probe.result()).toBeUndefined();
  expect(await after(0)).toEqual({ problem: undefined });
  state.failures.set('validatingadmissionpolicybindings', new KubeError('notFound', '404'));
  expect(await after(59_000)).toEqual({ problem: undefined });
  expect(state).toMatchObject({ requests: 2, changes: 1 });
  expect((await after(1000))?.problem).toContain('raftcluster-rollout-guard is not installed');
  state.failures.clear();
  expect(await after(5000)).toEqual({ problem: undefined });
  expect(state.changes).toBe(3);
});

test('a binding that does not deny protects nothing', async () => {
  const { state, after } = probing();
  state.validationActions = ['Warn'];
  expect((await after(0))?.problem).toContain('does not have the validation action Deny');
});

test('the policy of version 0.3.0 is recognised, and is no problem', async () => {
  const { state, after } = probing();
  state.matchConditions.push({ name: 'not-suspended' });
  expect(await after(0)).toEqual({ problem: undefined, isOutdated: true });
});

test('an outage of three minutes ends the last result', async () => {
  const { state, after } = probing();
  await after(0);
  state.failures.set('validatingadmissionpolicies', new KubeError('timeout', 'timed out'));
  expect((await after(180_000))?.problem).toMatch(/^Rollouts may not be protected/);
});

test('a short outage keeps the last result, and a missing permission does not', async () => {
  const { state, after } = probing();
  await after(0);
  state.failures.set('validatingadmissionpolicies', new KubeError('timeout', 'timed out'));
  expect(await after(60_000)).toEqual({ problem: undefined });
  state.failures.set('validatingadmissionpolicies', new KubeError('forbidden', 'cannot get resource'));
  expect((await after(60_000))?.problem).toMatch(/^Rollouts may not be protected\. The operator lacks permission/);
});
