import { field } from '../../kube/kube-object.ts';
import type { ObjectMeta } from '../../kube/kube-object.ts';
import type { Release } from '../../membership/model/observation.ts';

/** This operator, as its requests name it. */
const ourselves = 'raftcluster-operator';
/** What autoscalers write through: of all that is done by the scale subresource theirs alone is done again. */
const autoscalers = 'kube-controller-manager';
/** Of kubectl's commands a pipeline repeats only these; the others are a person's, once. */
const repeated: ReadonlySet<string> = new Set(['kubectl-client-side-apply', 'kubectl-replace']);

/**
 * The last write of a StatefulSet by a tool that writes it again and again, as far as its managed fields tell: of the one
 * that gave it the size that it has, or else of whoever wrote last.
 */
export function releaseIn({ managedFields }: ObjectMeta): Release | undefined {
  if (!Array.isArray(managedFields)) return undefined;
  const releases = managedFields.flatMap(releaseOf).toSorted((a, b) => (a.at < b.at ? 1 : -1));
  return releases.find(({ isOfSize }) => isOfSize) ?? releases[0];
}

function releaseOf(entry: unknown): Release | [] {
  const [manager, at, operation] = ['manager', 'time', 'operation'].map((name) => field(entry, name));
  if (typeof manager !== 'string' || typeof at !== 'string' || manager === ourselves) return [];
  const subresource = field(entry, 'subresource') ?? '';
  if (subresource !== '' && (subresource !== 'scale' || manager !== autoscalers)) return [];
  if (operation !== 'Apply' && /^kubectl(?:-|$)/.test(manager) && !repeated.has(manager)) return [];
  const isOfSize = field(field(field(entry, 'fieldsV1'), 'f:spec'), 'f:replicas') !== undefined;
  return { manager, at, isOfSize };
}
