import type { BudgetObject, LabelRequirement, PodObject } from '../storage/objects-of.ts';

/** Whether the budget's selector matches the pod. An empty selector matches every pod, and a missing one none. */
export function selects({ metadata, spec: { selector } }: BudgetObject, pod: PodObject): boolean {
  if (selector === undefined || metadata.namespace !== pod.metadata.namespace) return false;
  const { labels = {} } = pod.metadata;
  const { matchLabels = {}, matchExpressions = [] } = selector;
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every((requirement) => isMet(requirement, labels[requirement.key]))
  );
}

function isMet({ operator, values = [] }: LabelRequirement, value: string | undefined): boolean {
  switch (operator) {
    case 'In':
      return value !== undefined && values.includes(value);
    case 'NotIn':
      return value === undefined || !values.includes(value);
    case 'Exists':
      return value !== undefined;
    case 'DoesNotExist':
      return value === undefined;
  }
}
