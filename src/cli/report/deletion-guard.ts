import { deletionPolicyNames } from '../../api/deletion-guard.ts';
import type { RaftClusterSpec, RaftClusterStatus } from '../../api/raftcluster.ts';
import { counted } from '../../api/text.ts';
import { admissionPolicies, admissionPolicyBindings } from '../../kube/resource.ts';
import { Forbidden } from '../kube/api.ts';
import type { Api } from '../kube/api.ts';

export interface DeletionGuard {
  /** `unverified`: the user may not read admission policies. `inactive`: it is enabled, but a policy or the lists are missing. */
  readonly state: 'off' | 'active' | 'unverified' | 'inactive';
  /** What it protects, or why it does not and the remedy. */
  readonly message?: string;
}

interface Guarded {
  readonly spec: RaftClusterSpec;
  readonly status: RaftClusterStatus;
  readonly isGuardLifted?: boolean;
}

/** What the API server enforces for `spec.deletionGuard`. The operator does not read the policies, so no condition says. */
export async function deletionGuardOf(api: Api, { spec, status, isGuardLifted }: Guarded): Promise<DeletionGuard> {
  const { volumes = false, pods = false, raftCluster = false } = spec.deletionGuard ?? {};
  const enabled = (['volumes', 'pods', 'raftCluster'] as const).filter((field) => spec.deletionGuard?.[field] === true);
  if (enabled.length === 0) return { state: 'off' };
  const names = [...new Set(enabled.flatMap((field) => deletionPolicyNames[field]))];
  const isInstalled = await areInstalled(api, names);
  if (isInstalled === false) {
    const remedy = 'Apply config/deletion-guard, or set deletionGuard.enabled=true in the chart.';
    return { state: 'inactive', message: `Its admission policies are missing or outdated. ${remedy}` };
  }
  const lists = volumes || pods ? status.deletionGuard : { persistentVolumeClaims: [], pods: [] };
  if (!lists) {
    const remedy = 'Check that the operator runs, and that its version has this guard.';
    return { state: 'inactive', message: `The status lists nothing to protect. ${remedy}` };
  }
  const pvcCount = counted(volumes ? lists.persistentVolumeClaims.length : 0, 'PVC');
  const podCount = counted(pods && !isGuardLifted ? lists.pods.length : 0, 'pod');
  const protects = `${raftCluster ? 'the RaftCluster, ' : ''}${pvcCount} and ${podCount}${pods && isGuardLifted ? ' (lifted for pods)' : ''}`;
  return isInstalled
    ? { state: 'active', message: `Protects ${protects}.` }
    : { state: 'unverified', message: `Lists ${protects}, but you may not read its admission policies.` };
}

/** Undefined without the permission to read them, which a namespace's users usually lack. */
async function areInstalled(api: Api, names: readonly string[]): Promise<boolean | undefined> {
  const reads = [admissionPolicies, admissionPolicyBindings].flatMap((resource) =>
    names.map(async (name) => api.find(resource, { name })),
  );
  try {
    return (await Promise.all(reads)).every((object) => object !== undefined);
  } catch (error) {
    if (error instanceof Forbidden) return undefined;
    throw error;
  }
}
