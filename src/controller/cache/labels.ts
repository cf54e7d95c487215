import { intern } from '../../api/recent-cache.ts';
import { field } from '../../kube/kube-object.ts';

/** The StatefulSet controller sets these on every pod that it creates. */
export const podNameLabel = 'statefulset.kubernetes.io/pod-name';
const podIndexLabel = 'apps.kubernetes.io/pod-index';

type Labels = Readonly<Record<string, string>>;

/** A pod's labels without those that follow from its name, as one string that the pods of a revision share. */
export function packLabels(labels: Labels = {}): string {
  return intern(JSON.stringify({ ...labels, [podNameLabel]: undefined, [podIndexLabel]: undefined }));
}

export function unpackLabels(pod: string, packed: string): ReadonlyMap<string, unknown> {
  const shared: unknown = JSON.parse(packed);
  const index = pod.slice(pod.lastIndexOf('-') + 1);
  return new Map([...Object.entries(shared ?? {}), [podNameLabel, pod], [podIndexLabel, index]]);
}

/** Follows policy/v1: an absent selector matches no pod, and an empty one matches every pod. */
export function matchesSelector(selector: unknown, labels: ReadonlyMap<string, unknown>): boolean {
  if (selector === undefined || selector === null) return false;
  const expressions = field(selector, 'matchExpressions');
  return (
    Object.entries(field(selector, 'matchLabels') ?? {}).every(([key, value]) => labels.get(key) === value) &&
    (!Array.isArray(expressions) || expressions.every((requirement) => meets(requirement, labels)))
  );
}

function meets(requirement: unknown, labels: ReadonlyMap<string, unknown>): boolean {
  const [key, operator, values] = ['key', 'operator', 'values'].map((name) => field(requirement, name));
  const value = labels.get(String(key));
  const isListed = Array.isArray(values) && values.includes(value);
  if (operator === 'In' || operator === 'NotIn') return isListed === (operator === 'In');
  return (value !== undefined) === (operator === 'Exists');
}

/** Formats a label selector for `kubectl get --selector`. Empty if there is none. */
export function selectorText(selector: unknown): string {
  const labels = Object.entries(field(selector, 'matchLabels') ?? {}).map(([key, value]) => `${key}=${String(value)}`);
  const expressions = field(selector, 'matchExpressions');
  return [...labels, ...(Array.isArray(expressions) ? expressions.map(requirementText) : [])].join(',');
}

function requirementText(requirement: unknown): string {
  const [key, operator, values] = ['key', 'operator', 'values'].map((name) => field(requirement, name));
  const list = Array.isArray(values) ? `(${values.join(',')})` : '()';
  switch (operator) {
    case 'In':
      return `${String(key)} in ${list}`;
    case 'NotIn':
      return `${String(key)} notin ${list}`;
    case 'DoesNotExist':
      return `!${String(key)}`;
    default:
      return String(key);
  }
}
