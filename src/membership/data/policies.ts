import type { DataLocation } from '../model/store-traits.ts';
import type { RemovalContext } from '../state/context.ts';
import type { DataPolicy } from './data-policy.ts';
import { filesPolicy } from './files.ts';
import { logOnlyPolicy } from './log-only.ts';
import { replicaGroupsPolicy } from './replica-groups.ts';
import { shardsPolicy } from './shards.ts';

/** Every reconcile needs its policy many times. */
const known = new WeakMap<DataLocation, DataPolicy>();

export function dataPolicyOf({ traits: { data } }: Pick<RemovalContext, 'traits'>): DataPolicy {
  const policy = known.get(data) ?? policyFor(data);
  known.set(data, policy);
  return policy;
}

function policyFor(data: DataLocation): DataPolicy {
  switch (data.kind) {
    case 'raftLog':
      return logOnlyPolicy;
    case 'files':
      return filesPolicy;
    case 'shards':
      return shardsPolicy(data.removalEffect);
    case 'replicas':
      return replicaGroupsPolicy(data.noun);
  }
}
