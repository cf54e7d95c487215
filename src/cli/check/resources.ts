import type * as k8s from '../../kube/models.ts';
import { clusterScoped, namespaced } from '../../kube/resource.ts';

export const namespaces = clusterScoped<k8s.Namespace>('', 'namespaces');
export const deployments = namespaced<k8s.Deployment>('apps', 'deployments');
export const crds = clusterScoped<k8s.CustomResourceDefinition>('apiextensions.k8s.io', 'customresourcedefinitions');
export const clusterRoles = clusterScoped('rbac.authorization.k8s.io', 'clusterroles');
export const clusterRoleBindings = clusterScoped('rbac.authorization.k8s.io', 'clusterrolebindings');
export const priorityClasses = clusterScoped('scheduling.k8s.io', 'priorityclasses');
