import { parseDuration } from '../../../../src/api/duration.ts';
import { cluster, namespace, type World } from '../../world/world.ts';
import type { Fault, Stage } from '../fault.ts';
import { apiServer } from './api-server.ts';
import { mistakes } from './mistakes.ts';
import { network } from './network.ts';
import { operators as operatorFaults } from './operators.ts';
import { store as storeFaults } from './store.ts';
import { users } from './users.ts';

/** Something that happens to the store or the operator during the absence of a pod. */
interface Overlap {
  /** The key under which it is counted. */
  readonly name: string;
  readonly chance: number;
  readonly happen: (stage: Stage, pod: string) => void;
}

export const overlaps: readonly Overlap[] = [
  { name: 'overlap: every operator restarts', chance: 0.25, happen: (stage) => replace(stage, () => true) },
  { name: 'overlap: operator failover', chance: 0.3, happen: failOver },
  { name: 'overlap: the leader crashes', chance: 0.25, happen: crashLeader },
  { name: 'overlap: the member campaigns', chance: 0.1, happen: campaign },
  { name: 'overlap: every node freezes', chance: 0.1, happen: freezeStore },
  { name: 'overlap: the member is decommissioned', chance: 0.2, happen: decommission },
  { name: 'overlap: another member is removed by hand', chance: 0.1, happen: removeAnother },
  { name: 'overlap: the volume is deleted', chance: 0.1, happen: deleteVolume },
  { name: 'overlap: the pod returns and never starts', chance: 0.1, happen: returnBriefly },
  { name: 'overlap: the delay is changed', chance: 0.1, happen: changeDelay },
  { name: 'overlap: the RaftCluster is suspended', chance: 0.1, happen: suspend },
  { name: 'overlap: a user action', chance: 0.2, happen: oneOf([...users, ...mistakes]) },
  { name: 'overlap: a fault of the store', chance: 0.2, happen: oneOf(storeFaults) },
  {
    name: 'overlap: a fault of the operator',
    chance: 0.3,
    happen: oneOf([...operatorFaults, ...network, ...apiServer]),
  },
];

/** Draws what else happens within the next few delays. Separate faults would seldom come at those times. */
export function addOverlaps(stage: Stage, pod: string): void {
  const { world, random, later } = stage;
  for (const { name, chance, happen } of overlaps) {
    if (!random.chance(chance)) continue;
    later(random.between(0, random.pick([1, 4])) * delayIn(world), () => {
      world.counts.add(name);
      world.trace.log('fault', name);
      happen(stage, pod);
    });
  }
}

/** `spec.removal.delay` at the start of the run, in milliseconds. */
export function delayIn({ options }: World): number {
  const { delay }: { readonly delay?: string } = options.spec?.removal ?? {};
  return parseDuration(delay ?? '10s');
}

function failOver(stage: Stage): void {
  const { leaseHolder } = stage.world;
  replace(stage, (process) => process === leaseHolder?.process.name);
}

/** Kills or stops the chosen operators, and starts as many new ones. */
function replace({ operators, random, later, start }: Stage, isChosen: (process: string) => boolean): void {
  for (const operator of operators.filter(({ isOver, process }) => !isOver && isChosen(process.name))) {
    if (random.chance(0.5)) operator.crash();
    else operator.stop();
    later(random.between(10, 20_000), start);
  }
}

function crashLeader({ world }: Stage): void {
  const { leader } = world.store;
  if (leader) world.kubernetes.kubelets.crash(world.pod(world.store.podOf(leader.id)));
}

function campaign({ world: { store } }: Stage, pod: string): void {
  const member = store.liveVoters.find((id) => store.podOf(id) === pod && id !== store.leader?.id);
  if (member !== undefined) store.node(member)?.raft.timeoutNow();
}

/** As when a hypervisor pauses the store's machines. The leader may keep its term. */
function freezeStore({ world, random, later }: Stage): void {
  const nodes = [...world.store.nodes.values()];
  for (const node of nodes) node.freeze();
  later(random.between(0.2, 1.5) * delayIn(world), () => {
    for (const node of nodes) node.thaw();
  });
}

function decommission({ world: { store, kubernetes }, random }: Stage, pod: string): void {
  const member = store.committed.find(({ id }) => store.podOf(id) === pod);
  kubernetes.users.decommission(cluster, [member && random.chance(0.7) ? store.shownId(member.id) : pod]);
}

/** Not on NATS, where the user would lose that server's streams. */
function removeAnother({ world: { store, options }, random }: Stage, pod: string): void {
  const others = store.liveVoters.filter((id) => store.podOf(id) !== pod && id !== store.leader?.id);
  if (others.length < 2 || options.store === 'Nats') return;
  store.leader?.raft.change({ kind: 'removeServer', id: random.pick(others) }, () => {});
}

/** Only once its pod is gone, as a user cleans up. */
function deleteVolume({ world: { kubernetes } }: Stage, pod: string): void {
  if (!kubernetes.objects.get('pods', namespace, pod)) kubernetes.volumes.discard(namespace, pod);
}

/** A pipeline applies an old manifest, and the user scales down again. The pod's volume cannot be attached meanwhile. */
function returnBriefly({ world, random, later }: Stage, pod: string): void {
  const { objects, kubelets, users: people } = world.kubernetes;
  const [, name = '', ordinal] = /^(.*)-(\d+)$/.exec(pod) ?? [];
  const { replicas = 0, ordinals } = objects.get('statefulsets', namespace, name)?.spec ?? {};
  if ((ordinals?.start ?? 0) + replicas !== Number(ordinal)) return;
  kubelets.hold(world.pod(pod));
  people.scale(world.set(name), replicas + 1);
  later(random.between(100, 15_000), () => {
    people.scale(world.set(name), replicas);
    later(10_000, () => kubelets.release(world.pod(pod)));
  });
}

function changeDelay({ world, random }: Stage): void {
  world.kubernetes.users.setDelay(cluster, random.pick(['10s', '30s', '60s']));
}

function suspend({ world, random, later }: Stage): void {
  world.kubernetes.users.suspend(cluster, true);
  later(random.between(0.1, 2) * delayIn(world), () => world.kubernetes.users.suspend(cluster, false));
}

function oneOf(faults: readonly Fault[]): Overlap['happen'] {
  return (stage) => {
    const what = stage.random.pick(faults).happen(stage);
    if (what !== undefined) stage.world.trace.log('fault', what);
  };
}
