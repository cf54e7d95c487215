import { expect, test } from '@jest/globals';

import { text } from '../../../src/api/advice/text.ts';
import { assess } from '../../../src/membership/assess/assess.ts';
import { diagnose } from '../../../src/membership/diagnose/diagnose.ts';
import { symptom } from '../../../src/membership/model/explanation.ts';
import type { Symptom } from '../../../src/membership/model/explanation.ts';
import type { LoginSymptom } from '../../../src/membership/model/login-symptom.ts';
import { plan } from '../../../src/membership/plan/plan.ts';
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
  const context = healthy().context();
  const assessed = assess({ ...context, facts: { ...context.facts, tokenExpiresAt: context.now.wall } });
  const { scaling, guard, waits } = plan(assessed, 'operator');
  const { findings } = diagnose({ ...assessed, scaling, guard, waits });
  expect(findings).toMatchObject([{ cause: 'TokenExpiring', steps: [{ command: { kind: 'GrantAccess' } }] }]);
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

test.each<[Symptom, string]>([
  [{ kind: 'NameShared' }, 'Add the ID of the dead one to spec.decommission.'],
  [{ kind: 'NameShared', member: 'a1' }, 'If this one is permanently gone, add a1 to spec.decommission.'],
  [{ kind: 'MayRunInOtherPod' }, 'Make every pod live.'],
  [{ kind: 'RecordsUnreadable' }, 'Check that the operator can read this path on spec.admin.port.'],
  [{ kind: 'OrdinalProtected', hasLostDisk: false }, 'If the member is permanently gone, add it to spec.decommission.'],
])('%j has a step in words', (found, advice) => expect(explained(text`${symptom(found)}`, healthy())).toBe(advice));
