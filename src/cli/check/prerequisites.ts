import { pods, statefulSets } from '../../kube/resource.ts';
import type { Api } from '../kube/api.ts';
import { checkPermissions, failed, passed, withVerbs } from './result.ts';
import type { CheckResult } from './result.ts';
import { clusterRoleBindings, clusterRoles, crds, deployments, namespaces, priorityClasses } from './resources.ts';

/** The minor versions of Kubernetes that the test suite runs on. */
export const supportedMinors = { oldest: 31, newest: 37 } as const;

export function checkVersion(version: string): CheckResult {
  const { oldest, newest } = supportedMinors;
  const minor = Number(/^v?1\.(\d+)/.exec(version)?.[1]);
  if (minor < oldest) return failed('Kubernetes', `${version} is too old.`, `Upgrade to 1.${oldest} or newer.`);
  const note = minor <= newest ? 'is supported' : `is outside the tested range (1.${oldest} to 1.${newest})`;
  return passed('Kubernetes', `${version} ${note}.`);
}

/** Checks the user's permissions to run the plugin in `namespace` and to install the operator with defaults. */
export async function checkPrerequisites(api: Api, namespace: string): Promise<readonly CheckResult[]> {
  const forPlugin = {
    check: 'Permissions for scan, status and init',
    permissions: [
      ...[statefulSets, pods].map((resource) => ({ verb: 'list', resource, namespace })),
      ...withVerbs(['get', 'create'], { resource: pods, subresource: 'portforward', namespace }),
    ],
    fix: 'Ask for a Role with these permissions.',
  };
  const toInstall = {
    check: 'Permissions to install',
    permissions: [
      ...[crds, clusterRoles, clusterRoleBindings, priorityClasses, namespaces].map((resource) => ({
        verb: 'create',
        resource,
      })),
      { verb: 'create', resource: deployments, namespace: 'raftcluster-system' },
    ],
    fix: 'Ask a cluster administrator, who can also install only the CRD (docs/installation.md, "In one namespace").',
  };
  return (await Promise.all([forPlugin, toInstall].map(async (required) => checkPermissions(api, required)))).flat();
}
