import type { SetFacts } from '../../src/membership/model/observation.ts';
import type { Startup } from '../../src/membership/model/startup.ts';
import { cluster } from './cluster.ts';
import type { Cluster } from './cluster.ts';
import { verifiedBy } from './proof.ts';
import type { Proof } from './proof.ts';

export const bootstraps = { kind: 'bootstraps' } as const;

export function fixedPeers(count: number): Startup {
  return { kind: 'joinsFixedPeers', peers: Array.from({ length: count }, (_, ordinal) => `etcd-${ordinal}`) };
}

/** Three voters. The operator removed `count` more, whose pods are desired again, on their old PVCs, and do not respond. */
export function scaledBackUp(set: Partial<SetFacts> = {}, count = 1, proof: Proof = 'quorumRead'): Cluster {
  const { claims = ['data'] } = set;
  const startup = { kind: 'addsItself', source: 'declared' } as const;
  const world = verifiedBy(proof, () => cluster().set('etcd', { claims, startup }).voters(4).settled());
  world.send();
  world.notMember('etcd-3').reconcile();
  const pods = Array.from({ length: count }, (_, index) => `etcd-${3 + index}`);
  const removals = world.status.removals?.flatMap((removal) =>
    pods.map((pod) => (removal.pod === undefined ? removal : { ...removal, member: world.id(pod), pod })),
  );
  world.status = { ...world.status, removals: removals ?? [] };
  for (const pod of pods) for (const claim of claims) world.pvcs.set(`${claim}-${pod}`, { createdAt: 0 });
  return world
    .set('etcd', set)
    .scale('etcd', 3 + count)
    .hangs(...pods);
}

export function withPeerUrls(world: Cluster): Cluster {
  world.configuration = world.configuration.map((member) => ({
    ...member,
    peerUrl: `http://${member.name}.etcd:2380`,
  }));
  return world;
}

/** The status entry of a pod that is not a member. */
export function absentee(world: Cluster, name = 'etcd-3'): string | undefined {
  const found = world.reconcile().status.absentees?.find(({ pod }) => pod === name);
  return found && `${found.why}: ${found.message}`;
}

export function rowMessage(world: Cluster, member: string): string | undefined {
  return world.reconcile().status.members?.find(({ id }) => id === world.id(member))?.message;
}
