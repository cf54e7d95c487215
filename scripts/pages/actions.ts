import { parseDocument } from 'yaml';

import { customResourceDefinition } from '../../src/api/crd.ts';
import type { StructuralSchema } from '../../src/api/crd.ts';
import { wakeCondition } from '../../src/api/disruption-guard.ts';
import { type StoreCapabilities, stores } from '../../src/api/stores.ts';
import type { Action } from '../../src/membership/model/action.ts';
import { withTable } from './generated-table.ts';

/** One case in which the operator takes an action. */
interface Use {
  readonly what: string;
  /** What a store must be capable of, or where it keeps its data. Undefined: every store. */
  readonly needs?: keyof StoreCapabilities | 'shards' | 'replicas';
  /** The spec fields that enable it, each with its value if only one will do. */
  readonly fields: readonly string[];
  /** The chart value that grants its extra permission. */
  readonly permission?: string;
}

const scaling = { fields: ['spec.replicas'], permission: 'rbac.scaleStatefulSets' } as const;
const rollouts = { fields: ['spec.disruptionGuard.rollouts'], permission: 'disruptionGuard.rollouts' } as const;
const addingMembers = {
  ...scaling,
  needs: 'addsLearners',
  fields: [...scaling.fields, 'spec.scaling.addMembers: true'],
} as const;

/** A new kind of action does not compile until it is documented here. */
const uses: Record<Action['kind'], readonly [Use, ...Use[]]> = {
  RemoveMember: [
    { what: 'Remove a member whose pod was scaled away, or its leftover record', fields: [] },
    { what: 'Remove a decommissioned member', fields: ['spec.decommission'] },
    {
      what: 'Remove a member although its shards will be lost',
      needs: 'shards',
      fields: ['spec.removal.acceptDataLoss'],
    },
    {
      what: 'Remove a member although it could not be evacuated',
      needs: 'replicas',
      fields: ['spec.removal.acceptDataLoss'],
    },
    {
      what: 'Remove the member of a desired pod that lost its volume',
      needs: 'idBoundToVolume',
      fields: ['spec.removal.lostDisks: Remove'],
      permission: 'rbac.readVolumes',
    },
    { what: 'Remove a live member before its pod is scaled away', needs: 'exitsWhenRemoved', ...scaling },
    { what: 'Remove a learner whose pod never started', ...addingMembers },
  ],
  Evacuate: [
    { what: 'Move the replicas of a dead member to other members', needs: 'replicas', fields: [] },
    { what: 'Move the replicas of a member before its pod is scaled away', needs: 'replicas', ...scaling },
  ],
  Scale: [
    { what: 'Scale a StatefulSet up or down by one pod', ...scaling },
    { what: 'Scale up to restore the pod of a listed member, even without quorum', ...scaling },
  ],
  TransferLeadership: [
    { what: 'Transfer leadership away from a departing member', needs: 'transfersLeadership', ...scaling },
    { what: 'Transfer leadership before a rollout replaces the leader', needs: 'transfersLeadership', ...rollouts },
  ],
  AddLearner: [{ what: 'Add a learner for a new pod', ...addingMembers }],
  PromoteLearner: [{ what: 'Promote a learner to voter', ...addingMembers }],
  UpdateBudget: [
    {
      what: 'Maintain a PodDisruptionBudget',
      fields: ['spec.disruptionGuard.evictions'],
      permission: 'disruptionGuard.evictions',
    },
  ],
  EvictPod: [{ what: 'Evict the next outdated pod of a rolling update', ...rollouts }],
};

/** Changes that cannot cost quorum, and so are no `Action`. */
const otherChanges: readonly Use[] = [
  { what: `Set the condition \`${wakeCondition}\` on a StatefulSet, so that its controller retries`, ...rollouts },
];

/** docs/concepts.md with its table of actions. Throws if a field is not in the CRD, or a permission not in the chart. */
export function conceptsPage(page: string, chartValues: string): string {
  const values = parseDocument(chartValues);
  const rows = [...Object.values(uses).flat(), ...otherChanges].map(({ what, needs, fields, permission }) => {
    if (permission !== undefined && !values.hasIn(permission.split('.')))
      throw new Error(`the chart has no ${permission}`);
    const unknown = fields.find((field) => !isInCrd(field));
    if (unknown !== undefined) throw new Error(`the CRD has no ${unknown}`);
    const enabledBy = fields.map((field) => `\`${field}\``).join(' and ') || 'Default';
    return [what, storesThat(needs), enabledBy, permission === undefined ? 'None' : `\`${permission}\``];
  });
  return withTable(page, ['Action', 'Stores', 'Enabled by', '[Extra permission](reference/rbac.md)'], rows);
}

function storesThat(capability: Use['needs']): string {
  if (capability === undefined) return 'All';
  const capable = Object.values(stores).filter(({ capabilities, data }) =>
    capability === 'shards' || capability === 'replicas' ? data === capability : capabilities[capability],
  );
  return capable.map(({ name }) => name).join(', ');
}

function isInCrd(field: string): boolean {
  const [, ...path] = field.replace(/:.*/, '').split('.');
  const spec = customResourceDefinition().spec.versions[0]?.schema.openAPIV3Schema.properties.spec;
  return path.reduce<StructuralSchema | undefined>((schema, name) => schema?.properties?.[name], spec) !== undefined;
}
