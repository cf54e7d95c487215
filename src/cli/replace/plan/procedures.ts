import type { StoreType } from '../../../api/stores.ts';
import { desiredPodsOf } from '../../../membership/model/observation.ts';
import { etcdProcedure } from './etcd.ts';
import { unsafe, unverified } from './procedure.ts';
import type { Objection, Procedure, ProcedureOf } from './procedure.ts';
import type { Subject } from '../read/subject.ts';

const unsealing = 'Unless the empty pod joins and unseals itself, the last lines say how to do that.';

/** How each store takes an empty pod back. docs/guides/replace-member.md says what each is tested on. */
export const procedures: Readonly<Record<StoreType, ProcedureOf>> = {
  Arc: arcProcedure,
  Etcd: etcdProcedure,
  Nats: () => ({ notes: ['The empty pod rejoins under its old name, and copies its streams from the other servers.'] }),
  OpenBao: openBaoProcedure,
  Rqlite: rqliteProcedure,
  Vault: () => ({ notes: ['Vault replaces the old member when the empty pod joins.', unsealing] }),
  Weaviate: () =>
    unverified(
      'A Weaviate pod may hold the only copy of a shard, and no replacement of its volume has been tested on a real ' +
        'server. Keep the volume (docs/guides/replace-member.md#weaviate).',
    ),
};

function arcProcedure({ workload: { set, hints }, pod, inspection }: Subject): Procedure | Objection {
  const { seeds = [] } = set;
  if (seeds.length > 0 && seeds.every((seed) => seed.split(/[.:]/)[0] === pod.name))
    return unsafe(
      `Pod ${pod.name} is its own only seed, so with an empty volume it would start a second cluster. First add ` +
        `another member to ARC_CLUSTER_SEEDS in StatefulSet ${set.name}.`,
    );
  const [first] = inspection.discovered.group;
  const bootstraps = hints.isAuxiliary !== true && desiredPodsOf(first.set)[0] === pod.name;
  const splitBrain = 'The first writer starts a second cluster unless a seed responds within a second.';
  return { notes: ['The empty pod rejoins through a seed.'], losses: bootstraps ? [splitBrain] : [] };
}

/** Real servers have only been seen to admit an empty pod after its member was removed. A removed active node can hang. */
function openBaoProcedure({ members: [old] }: Subject): Procedure {
  return { notes: [unsealing], removal: old?.id };
}

function rqliteProcedure({ workload: { container }, pod }: Subject): Procedure | Objection {
  const expected = Number(container.flag('bootstrap-expect') ?? 0);
  if (expected > 1 || (expected === 0 && container.flag('join') !== undefined))
    return { notes: ['The empty pod rejoins under its old ID, and copies the database from the leader.'] };
  const remedy = 'First set -bootstrap-expect to the number of voters in the pod template.';
  return expected === 1
    ? unsafe(`With -bootstrap-expect=1, an empty ${pod.name} may start a second cluster. ${remedy}`)
    : unverified(`The pod template does not show that an empty ${pod.name} joins the cluster. ${remedy}`);
}
