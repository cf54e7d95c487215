import type { StoreType } from '../../../api/stores.ts';
import { desiredPodsOf } from '../../../membership/model/observation.ts';
import { etcdProcedure } from './etcd.ts';
import { vouchedJoin } from './join-evidence.ts';
import { unsafe, unverified } from './procedure.ts';
import type { JoinEvidence, Objection, Procedure, ProcedureOf } from './procedure.ts';
import type { PodToReplace } from '../read/subject.ts';

const unsealing = 'Unless the empty pod joins and unseals itself, the last lines say how to do that.';

/** How each store takes an empty pod back. docs/guides/replace-member.md says what each is tested on. */
export const procedures: Readonly<Record<StoreType, ProcedureOf>> = {
  Arc: arcProcedure,
  Etcd: etcdProcedure,
  Nats: () => ({
    joins: { kind: 'needsQuorum' },
    notes: ['The empty pod rejoins under its old name, and copies its streams from the other servers.'],
  }),
  OpenBao: openBaoProcedure,
  Rqlite: rqliteProcedure,
  Vault: () => ({
    joins: { kind: 'neverBootstraps' },
    notes: ['Vault replaces the old member when the empty pod joins.', unsealing],
  }),
  Weaviate: () =>
    unverified(
      'A Weaviate pod may hold the only copy of a shard, and no replacement of its volume has been tested on a real ' +
        'server. Keep the volume (docs/guides/replace-member.md#weaviate).',
    ),
};

function arcProcedure(subject: PodToReplace): Procedure | Objection {
  const { workload, pod, inspection } = subject;
  const { set, hints } = workload;
  const { seeds = [] } = set;
  if (seeds.length > 0 && seeds.every((seed) => seed.split(/[.:]/)[0] === pod.name))
    return unsafe(
      `Pod ${pod.name} is its own only seed, so with an empty volume it would start a second cluster. First add ` +
        `another member to ARC_CLUSTER_SEEDS in StatefulSet ${set.name}.`,
    );
  const joins: JoinEvidence | Objection = seeds.some((seed) => !/^\$\(\w+\)$/.test(seed))
    ? { kind: 'setting', name: 'ARC_CLUSTER_SEEDS' }
    : vouchedJoin(subject, `Confirm that the seeds of ${pod.name} name another member.`);
  if ('verdict' in joins) return joins;
  const [first] = inspection.discovered.group;
  const bootstraps = hints.isAuxiliary !== true && desiredPodsOf(first.set)[0] === pod.name;
  const splitBrain = 'The first writer starts a second cluster unless a seed responds within a second.';
  return { joins, notes: [], losses: bootstraps ? [splitBrain] : [] };
}

/** Real servers have only been seen to admit an empty pod after its member was removed. A removed active node can hang. */
function openBaoProcedure({ members: [old] }: PodToReplace): Procedure {
  return { joins: { kind: 'neverBootstraps' }, notes: [unsealing], removal: old?.id };
}

function rqliteProcedure(subject: PodToReplace): Procedure | Objection {
  const joins = rqliteJoin(subject);
  return 'verdict' in joins
    ? joins
    : { joins, notes: ['The pod keeps its ID, and copies the database from the leader.'] };
}

function rqliteJoin(subject: PodToReplace): JoinEvidence | Objection {
  const { workload, pod } = subject;
  const { container } = workload;
  const expected = Number(container.flag('bootstrap-expect') ?? 0);
  if (expected === 1)
    return unsafe(
      `With -bootstrap-expect=1, an empty ${pod.name} may start a second cluster. ` +
        'First set -bootstrap-expect to the number of voters in the pod template.',
    );
  // A flag in the text of a script may apply to some pods only.
  const isArgument = (name: string) => container.spec.argv.some((word) => word.replaceAll(/^--?|=.*/gs, '') === name);
  if (expected > 1 && isArgument('bootstrap-expect')) return { kind: 'setting', name: '-bootstrap-expect' };
  if (expected === 0 && isArgument('join')) return { kind: 'setting', name: '-join' };
  return vouchedJoin(
    subject,
    `Confirm that ${pod.name} starts with -join, or with -bootstrap-expect set to the number of voters.`,
  );
}
