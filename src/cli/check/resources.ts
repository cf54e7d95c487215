import type { Resource } from '../../kube/resource.ts';

function resource(group: string, plural: string, namespaced: boolean): Resource {
  return { group, version: 'v1', plural, namespaced };
}

export const namespaces = resource('', 'namespaces', false);
export const deployments = resource('apps', 'deployments', true);
export const crds = resource('apiextensions.k8s.io', 'customresourcedefinitions', false);
export const clusterRoles = resource('rbac.authorization.k8s.io', 'clusterroles', false);
export const clusterRoleBindings = resource('rbac.authorization.k8s.io', 'clusterrolebindings', false);
export const priorityClasses = resource('scheduling.k8s.io', 'priorityclasses', false);
