import { expect } from '@jest/globals';

import { waitUntil } from '../../testbed/wait-until.ts';
import { Guard } from '../disruption/guarded.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import type { Scene } from '../harness/scene.ts';
import type { Admin } from './admin.ts';

const restart = 'kubectl raft restart sts/arc --yes';

/** The second run also shows that the first left no Lease to wait for. */
export async function refusedByServer(scene: Scene, admin: Admin): Promise<void> {
  const { namespace, suite } = scene;
  await (await scene.store(3)).leader();
  const guard = new Guard(scene);
  for (const name of ['first', 'second'])
    await guard.kubectl('create', 'pdb', name, '--selector=statefulset.kubernetes.io/pod-name', '--max-unavailable=1');
  await admin.expect(restart, 2, /was not evicted\. .*more than one PodDisruptionBudget/);
  expect(await guard.kubectl('get', 'leases', '-o=jsonpath={.items[*].spec.holderIdentity}')).toBe('');

  const common = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: `freeze-${namespace}` } };
  const matchConstraints = {
    resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods/eviction'] }],
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
  };
  const validations = [{ expression: 'false', reason: 'Forbidden', message: 'change freeze' }];
  await suite.bed.kube.apply([
    { ...common, kind: 'ValidatingAdmissionPolicy', spec: { matchConstraints, validations } },
    {
      ...common,
      kind: 'ValidatingAdmissionPolicyBinding',
      spec: { policyName: common.metadata.name, validationActions: ['Deny'] },
    },
  ]);
  // Until the policy is in effect, the budgets refuse.
  await waitUntil('the denial of the policy', { timeout: 30_000, interval: 1000 }, async () => {
    await admin.expect(restart, 2, 'denied request: change freeze');
    return true;
  });
  expectSafe(admin.evicted).toEqual([]);
}
