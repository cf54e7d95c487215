import { expect, test } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';

import { operatorRules } from '../../src/api/permissions.ts';
import type { Feature, Rule } from '../../src/api/permissions.ts';

interface Role {
  readonly rules?: readonly { apiGroups: string[]; resources: string[]; verbs: string[]; resourceNames?: string[] }[];
}

const roles: readonly [file: string, features: readonly Feature[]][] = [
  ['rbac/cluster-role', ['basic', 'optional']],
  ['rbac/lease-role', ['leaderElection']],
  ['rbac-scaling/cluster-role', ['scaling']],
  ['rbac-disks/cluster-role', ['lostDisks']],
  ['rbac-disruption/cluster-role', ['evictions', 'rollouts']],
];

function grantsOf(rules: readonly Rule[]): readonly string[] {
  return rules
    .flatMap(({ group, resource, verbs, name = '*' }) => verbs.map((verb) => `${verb} ${group}/${resource} ${name}`))
    .toSorted();
}

function rulesIn(file: string): readonly Rule[] {
  return parseAllDocuments(readFileSync(new URL(`../../config/${file}.yaml`, import.meta.url), 'utf8'))
    .flatMap((document) => (document.toJS() as Role).rules ?? [])
    .flatMap(({ apiGroups, resources, verbs, resourceNames = ['*'] }) =>
      apiGroups.flatMap((group) =>
        resources.flatMap((resource) => resourceNames.map((name) => ({ group, resource, verbs, name }))),
      ),
    );
}

test.each(roles)('config/%s.yaml grants exactly the rules for %j', (file, features) => {
  expect(grantsOf(rulesIn(file))).toEqual(grantsOf(features.flatMap((each): readonly Rule[] => operatorRules[each])));
});

test('every feature has a role', () => {
  expect(roles.flatMap(([, features]) => features).toSorted()).toEqual(Object.keys(operatorRules).toSorted());
});
