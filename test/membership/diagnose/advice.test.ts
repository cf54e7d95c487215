import { expect, test } from '@jest/globals';

import { text } from '../../../src/api/advice/text.ts';
import { symptom } from '../../../src/membership/model/explanation.ts';
import type { Symptom } from '../../../src/membership/model/explanation.ts';
import type { LoginSymptom } from '../../../src/membership/model/symptoms/login.ts';
import { cluster } from '../cluster.ts';
import { explained } from '../explained.ts';

const healthy = () => cluster().set('arc').voters(3);
const account = { namespace: 'db', serviceAccount: 'login' };

test.each<[LoginSymptom, object]>([
  [
    { kind: 'ServiceAccountMissing', ...account },
    { kind: 'CreateServiceAccount', values: ['login'] },
  ],
  [{ kind: 'ServiceAccountIsOwn', ...account }, { kind: 'EditSpec' }],
  [
    { kind: 'TokenRequestForbidden', ...account, operator: 'jane' },
    { kind: 'AllowTokenRequests', values: ['login', 'jane'] },
  ],
])('the login problem %j reaches the status with its step', (login, step) => {
  const world = healthy();
  for (const pod of ['arc-0', 'arc-1', 'arc-2'])
    world.responds(pod, { kind: 'failed', failure: 'unauthorized', message: 'No login', login });
  expect(world.reconcile().status.findings?.[0]?.steps?.[0]).toMatchObject(step);
});

test('a token that cannot be renewed is a finding', () => {
  const { findings } = healthy()
    .facts({ tokenExpiresAt: Date.parse('2027-02-01T00:00:00Z') })
    .reconcile().status;
  expect(findings).toMatchObject([{ cause: 'TokenExpiring', steps: [{ kind: 'GrantAccess' }] }]);
});

test.each<[Symptom, string]>([
  [{ kind: 'SurplusPodStuck', pod: 'stray-0' }, ''],
  [{ kind: 'RemovalMayBeLate', receiver: 'stray-0' }, 'Do not scale up until then.'],
])('%j advises no deletion that the stop rule refuses', (found, advice) =>
  expect(explained(text`${symptom(found)}`, healthy().pod('stray-0'))).toBe(advice),
);

test('several StatefulSets are scaled back in one sentence', () => {
  const sizes = ['a', 'b'].map((statefulSet) => ({ statefulSet, replicas: 1 }));
  expect(explained(text`${symptom({ kind: 'SizeNeeded', need: 'NonMembersLeave', sizes })}`, healthy())).toBe(
    'If they cannot join, scale back (kubectl scale statefulset/a -n db --replicas=1) and (kubectl scale statefulset/b -n db --replicas=1).',
  );
});
