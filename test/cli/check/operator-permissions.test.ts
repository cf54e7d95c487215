import { expect, test } from '@jest/globals';

import { operatorRules } from '../../../src/api/permissions.ts';
import type { Rule } from '../../../src/api/permissions.ts';
import type { Permission } from '../../../src/cli/kube/api.ts';
import { disableAll, run, set } from '../fakes/protected-cluster.ts';

const everyFeature = [
  set('raftclusters', 'db', 'spec', { replicas: 3, removal: { lostDisks: 'Remove' } }),
  set('deployments', 'operator', 'spec', { template: { spec: { containers: [{}] } } }),
];

const required = Object.entries(operatorRules)
  .filter(([feature]) => feature !== 'optional')
  .flatMap(([, rules]): readonly Rule[] => rules)
  .flatMap(({ resource, verbs }) => verbs.map((verb) => [verb, resource] as const));

function without(denied: string, target: string) {
  return ({ verb, resource, subresource }: Permission) =>
    verb !== denied || [resource.plural, subresource ?? []].flat().join('/') !== target;
}

test.each(required)('check fails if the operator cannot %s %s', async (verb, resource) => {
  const { text } = await run(everyFeature, { allows: without(verb, resource) });
  expect(text).toContain(`The operator cannot ${verb} ${resource.split('/')[0]}`);
});

test('the permission to wake the StatefulSet controller is required only for guarded rollouts', async () => {
  const allows = without('patch', 'statefulsets/status');
  const guarded = await run([], { allows });
  expect(guarded.verdict).toBe('findings');
  expect(guarded.text).toContain('The operator cannot patch statefulsets.apps/status in namespace demo.');
  expect((await run([disableAll], { allows })).verdict).toBe('healthy');
});

test('an operator without leader election needs no Lease', async () => {
  expect((await run([], { allows: without('update', 'leases') })).verdict).toBe('healthy');
});

test('a cluster-scoped permission is checked without a namespace, and only for the object that the role names', async () => {
  const checked: Permission[] = [];
  await run([], { allows: (permission) => checked.push(permission) > 0 });
  expect(checked.filter(({ resource }) => resource.plural === 'validatingadmissionpolicies')).toEqual([
    { verb: 'get', resource: expect.anything(), name: 'raftcluster-rollout-guard' },
  ]);
});
