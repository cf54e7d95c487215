import { sets } from './manifest.ts';
import type { Refused } from './refused.ts';

export const sizes: readonly Refused[] = [
  { what: 'no pod at all', change: { replicas: 0 }, field: 'replicas', says: 'greater than or equal to 1' },
  { what: 'a text for replicas', change: { replicas: '3' }, field: 'replicas', says: 'without quotes' },
  {
    what: 'a size for several sets',
    change: { replicas: 3, members: sets(2) },
    field: 'replicas',
    says: 'requires spec.scaling.statefulSet',
  },
  {
    what: 'a size for several sets, of which none is named',
    change: { replicas: 3, members: sets(2), scaling: { removedMembersStayOut: true } },
    field: 'replicas',
    says: 'requires spec.scaling.statefulSet',
  },
  {
    what: 'a size for a set that is none of its own',
    change: { replicas: 3, scaling: { statefulSet: 'another' } },
    field: 'scaling.statefulSet',
    says: 'must be a StatefulSet listed in spec.members',
  },
  {
    what: 'members that the operator is to add to Arc',
    change: { replicas: 3, members: sets(1), scaling: { addMembers: true } },
    field: 'scaling.addMembers',
    says: 'is only supported for Etcd',
  },
].map((row) => ({ ...row, field: `spec.${row.field}` }));
