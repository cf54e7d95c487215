import { ArcCluster } from '../../arc/arc-cluster.ts';
import { outdatedPods } from '../../kubernetes/sets/pod-of-set.ts';
import { votersOf } from '../../store/raft/configuration.ts';
import type { World } from '../../world/world.ts';
import { namespace } from '../../world/world.ts';
import { processIn } from '../available-voters.ts';
import type { Oracles } from '../oracles.ts';

/** For a poll, a failover of the operator and an election. Milliseconds. */
export const verdictLag = 120_000;

/** V1 and V2: how the status and the world disagree at this moment. Only a disagreement that lasts is a violation. */
export function wrongVerdict(world: World): { readonly rule: string; readonly message: string } | undefined {
  const { spec, status } = world.raftCluster ?? {};
  // A suspended status is frozen, and says so.
  if (!spec || spec.suspend) return undefined;
  const [ready, stalled] = ['Ready', 'Stalled'].map((type) => status?.conditions?.find((each) => each.type === type));
  const flaw = flawOf(world);
  if (flaw !== undefined)
    return ready?.reason === 'Healthy' ? { rule: 'V1', message: `the status is Healthy, although ${flaw}` } : undefined;
  const alarm = stalled ?? (ready?.status === 'False' ? ready : undefined);
  if (!alarm || hasOpenRequest(world) || (alarm.reason === 'DisksUnseen' && lacksVolumes(world))) return undefined;
  return { rule: 'V2', message: `nothing is wrong, but the status reports ${alarm.reason}: ${alarm.message}` };
}

/** At the end of a run: the verdict is right, or becomes so in time. */
export async function expectRightVerdict(world: World, oracles: Oracles): Promise<void> {
  // The model no longer knows which cluster is the real one.
  if (oracles.isBroken || world.store.ledger.breaches.length > 0) return;
  await world.until(() => wrongVerdict(world) === undefined, verdictLag);
  const wrong = wrongVerdict(world);
  if (wrong) oracles.fail(wrong.rule, wrong.message);
}

/** Why the world is not whole. It reads nothing that the operator writes. */
function flawOf(world: World): string | undefined {
  const { store, kubernetes, options } = world;
  const { leader, committed, liveVoters } = store;
  if (!leader || !store.hasQuorum) return 'the store has no leader with a quorum';
  const desired = new Set<string>();
  for (const { metadata, spec } of kubernetes.objects.list('statefulsets', namespace)) {
    const { role } = options.sets.find(({ name }) => name === metadata.name) ?? {};
    for (let index = 0; index < spec.replicas; index++) {
      const name = `${metadata.name}-${(spec.ordinals?.start ?? 0) + index}`;
      desired.add(name);
      const pod = kubernetes.objects.get('pods', namespace, name);
      if (!pod) return `pod ${name} does not exist`;
      if (role === 'compactor') continue;
      const member = committed.find(({ id }) => id === processIn(world, pod)?.id);
      if (!member) return `pod ${name} runs no member`;
      if (member.suffrage !== 'Voter' && role !== 'reader') return `${member.id} has not been promoted`;
    }
  }
  const ghost = committed.find(({ id }) => !desired.has(store.podOf(id)));
  if (ghost) return `${ghost.id} has no desired pod`;
  const down = votersOf(committed).find(({ id }) => !liveVoters.includes(id));
  if (down) return `${down.id} is not live`;
  const writer = unregisteredWriter(world);
  return writer && `the registry of the leader lacks ${writer}`;
}

/** An election between the two steps of a join leaves such a member. Before 26.09.2, Arc then refuses its changes. */
export function unregisteredWriter({ store }: World): string | undefined {
  if (!(store instanceof ArcCluster) || store.settings.generation !== 'A') return undefined;
  const isLost = (id: string) => store.leader?.registry.entries.has(id) === false;
  return store.liveVoters.find((id) => isLost(id) && store.node(id)?.record.role !== 'reader');
}

/** A user has requested a size or a rollout that is not complete. L2 to L4 and L6 judge whether that may stall. */
function hasOpenRequest({ raftCluster, kubernetes: { objects } }: World): boolean {
  const { replicas, scaling, members = [], disruptionGuard } = raftCluster?.spec ?? {};
  const set = objects.get('statefulsets', namespace, scaling?.statefulSet ?? members[0]?.statefulSet ?? '');
  if (replicas !== undefined && set?.spec.replicas !== replicas) return true;
  return disruptionGuard?.rollouts === true && outdatedPods(objects).length > 0;
}

/** The spec requests the removal of lost disks, but some pods have none. */
function lacksVolumes({ raftCluster, kubernetes: { objects } }: World): boolean {
  const sets = objects.list('statefulsets', namespace);
  return raftCluster?.spec.removal.lostDisks === 'Remove' && sets.some(({ spec }) => !spec.volumeClaimTemplates);
}
