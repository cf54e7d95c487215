import { operatorRules } from '../../api/permissions.ts';
import type { Feature, Rule } from '../../api/permissions.ts';
import { clusterScoped, namespaced } from '../../kube/resource.ts';
import type { Permission } from '../kube/api.ts';
import { withVerbs } from './result.ts';

/** What the operator needs for a feature. Without a namespace, it needs that in all of them. */
export function permissionsFor(feature: Feature, namespace: string | undefined): readonly Permission[] {
  return operatorRules[feature].flatMap(({ group, resource, verbs, name, isClusterScoped }: Rule) => {
    const [plural = resource, subresource] = resource.split('/');
    return withVerbs(verbs, {
      ...(isClusterScoped
        ? { resource: clusterScoped(group, plural) }
        : { resource: namespaced(group, plural), namespace }),
      ...(subresource !== undefined && { subresource }),
      ...(name !== undefined && { name }),
    });
  });
}
