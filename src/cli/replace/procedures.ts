import type { Message } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import type { StoreType } from '../../api/stores.ts';
import { desiredPodsOf } from '../../membership/model/observation.ts';
import { etcdProcedure } from './etcd.ts';
import { peerOf, unsafe, unverified } from './procedure.ts';
import type { Objection, Procedure, ProcedureOf } from './procedure.ts';
import type { Subject } from './subject.ts';

/** How each store takes an empty pod back. docs/guides/replace-member.md says what each is tested on. */
export const procedures: Readonly<Record<StoreType, ProcedureOf>> = {
  Arc: arcProcedure,
  Etcd: etcdProcedure,
  Nats: () => ({ notes: ['The empty pod rejoins under its old name, and copies its streams from the other servers.'] }),
  OpenBao: openBaoProcedure,
  Rqlite: rqliteProcedure,
  Vault: (subject) => ({ notes: ['Vault replaces the old member when the empty pod joins.', unsealing(subject)] }),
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
function openBaoProcedure(subject: Subject): Procedure {
  const { members, workload } = subject;
  const [old] = members;
  if (!old) return { notes: [unsealing(subject)] };
  const { set, container } = workload;
  const client = { namespace: set.namespace, pod: peerOf(subject).pod, container: container.name };
  return {
    notes: ['First set BAO_TOKEN to a token that may list and remove peers.', unsealing(subject)],
    preparation: [{ kind: 'ExecBaoListPeers', client }],
    stopsFirst: true,
    removal: [{ kind: 'ExecBaoRemovePeer', client, member: old.id }],
  };
}

function unsealing({ workload: { set } }: Subject): Message {
  const status = step(
    { kind: 'ShowStatus', namespace: set.namespace, raftCluster: set.name },
    { lead: 'For those commands, run' },
  );
  return text`Afterwards, join and unseal the pod unless it does that itself. ${status}`;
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
