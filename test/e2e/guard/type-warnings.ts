import type { KubeClient } from '../../testbed/kube-client.ts';
import type { KubeObject } from '../../testbed/kube-object.ts';
import { waitUntil } from '../../testbed/wait-until.ts';

export const policies = { apiVersion: 'admissionregistration.k8s.io/v1', kind: 'ValidatingAdmissionPolicy' };

export interface TypeWarning {
  readonly fieldRef: string;
  readonly warning: string;
}

export interface Policy extends KubeObject {
  readonly spec: object;
  readonly status?: {
    readonly observedGeneration?: number;
    readonly typeChecking?: { readonly expressionWarnings?: readonly TypeWarning[] };
  };
}

/** The controller manager's warnings, once it has checked every expression of a policy against the CRD. */
export async function typeWarnings(kube: KubeClient, policy: string): Promise<readonly TypeWarning[]> {
  const { expressionWarnings = [] } = await waitUntil(`${policy} to be checked`, { timeout: 60_000 }, async () => {
    const { metadata, status } = await kube.get<Policy>({ ...policies, name: policy });
    return status?.observedGeneration === metadata.generation && status?.typeChecking;
  });
  return expressionWarnings;
}
