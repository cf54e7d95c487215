import { quorumOf, votersOf } from '../../store/raft/configuration.ts';
import { namespace, type World } from '../../world/world.ts';

const advice = /may hold data that the others lack: ((\S+)-(\d+))\. Keep their PVCs, and start them/;

/** Covers the start of the pod, a poll and the comparison. Milliseconds. */
const patience = 10 * 60_000;

/**
 * The status may advise starting a scaled-away voter, so that its data can be compared. If a quorum really has newer
 * PVCs than that voter, the user scales up, waits for the comparison, and scales down again. Returns whether the user did.
 */
export async function startUncomparedVoter(world: World): Promise<boolean> {
  const { objects, users } = world.kubernetes;
  const health = world.status.conditions?.find(({ type }) => type === 'QuorumHealthy');
  const [, pod = '', name = '', ordinal] = advice.exec(health?.message ?? '') ?? [];
  const spec = objects.get('statefulsets', namespace, name)?.spec;
  if (!spec || !quorumHasNewerPvcs(world, pod)) return false;
  world.counts.add('remedy followed: a voter is started for a comparison');
  const setRange = (start: number, end: number): void =>
    users.editSet(world.set(name), (now) => ({ ...now, ordinals: { start }, replicas: end - start }));
  const start = spec.ordinals?.start ?? 0;
  // The voter is below the range if ordinals.start was raised.
  setRange(Math.min(start, Number(ordinal)), Math.max(start + spec.replicas, Number(ordinal) + 1));
  await world.until(() => world.status.dataCheck === undefined, patience);
  setRange(start, start + spec.replicas);
  return true;
}

function quorumHasNewerPvcs({ store, kubernetes }: World, than: string): boolean {
  const createdAt = (pod: string): number =>
    Date.parse(kubernetes.volumes.claimObject(namespace, `data-${pod}`)?.metadata.creationTimestamp ?? '');
  const newer = votersOf(store.committed).filter(({ id }) => createdAt(store.podOf(id)) > createdAt(than));
  return newer.length >= quorumOf(store.committed);
}
