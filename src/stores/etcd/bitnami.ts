/**
 * The start script in the images of Bitnami's etcd charts 6 to 12, and in Milvus's fork of them. The pod template does not show
 * the script, but it has the variables that the script follows (`libetcd.sh` in bitnami/containers).
 */
import type { Startup } from '../../membership/model/startup.ts';
import type { ContainerSpec } from '../common/container-spec.ts';

/** Every chart from version 6 sets this variable. */
export const bitnamiMarker = 'ETCD_ON_K8S';

/** False if the chart's `command`, or its diagnostic mode, replaces the script. */
export function runsBitnamiScript({ argv, env }: ContainerSpec): boolean {
  const text = argv.join(' ');
  const callsScript = text.includes('/opt/bitnami/scripts/etcd/entrypoint.sh') && !/\bETCD_|\s--?initial-/.test(text);
  return env.has(bitnamiMarker) && (text === '' || callsScript);
}

/** `peers` are the names in the peer list, if they can be read. */
export function bitnamiStartup(container: ContainerSpec, peers: readonly string[] | undefined): Startup | undefined {
  const { env } = container;
  // Charts before 11 set `new` in an installation and `existing` in an upgrade. Later scripts query the peers instead.
  const state = env.get('ETCD_INITIAL_CLUSTER_STATE');
  const chartValues = state === 'new' ? ['initialClusterState=existing'] : [];
  // The restored data has a membership of its own, whatever the state.
  if (isOn('ETCD_START_FROM_SNAPSHOT', container))
    return { kind: 'bootstraps', chartValues: [...chartValues, 'startFromSnapshot.enabled=false'] };
  if (state === 'new') return { kind: 'bootstraps', chartValues, ...(peers && { only: peers }) };
  if (state === undefined && container.hasEnvFrom) return undefined;
  // The script adds no member unless the list has several entries. The chart sets none for one replica.
  if (!env.has('ETCD_INITIAL_CLUSTER') || peers?.length === 1) return { kind: 'bootstraps' };
  if (hasConfigurationFile(container) || isWrapped(container) || restoresSnapshots(container)) return undefined;
  const waiting = waitsForPeers(container) && ({ waitsForPeers: true } as const);
  if (state === undefined) return { kind: 'repairsItself', source: 'bitnami', ...waiting };
  if (state !== 'existing') return undefined;
  // It discards old data only if its own preStop hook has recorded the removal, so it does not always repair itself.
  return { kind: 'addsItself', source: 'bitnami', ...waiting };
}

/**
 * With disaster recovery, a pod that restarts on its data replaces that with a snapshot if fewer than half of the other pods
 * are healthy, or if a file on a shared volume says so.
 */
export function restoresSnapshots(container: ContainerSpec): boolean {
  return isOn('ETCD_DISASTER_RECOVERY', container);
}

/** A command that does more than call the image's scripts may call them for some pods only. */
function isWrapped({ argv }: ContainerSpec): boolean {
  const call = /^(?:\S*sh -\w*c\s+)?(?:exec )?(?:\/opt\/bitnami\/scripts\/etcd\/(?:entrypoint|run)\.sh\s*)*$/;
  return !call.test(argv.join(' '));
}

/** A value that comes from elsewhere counts as on. */
function isOn(name: string, { env }: ContainerSpec): boolean {
  return !/^(?:no|false|0)$/i.test(env.get(name) ?? 'no');
}

/** etcd then ignores the variables with which the script makes it join. Later charts always mount an emptyDir there. */
function hasConfigurationFile({ env, mounts }: ContainerSpec): boolean {
  return (
    env.keys().some((name) => name.startsWith('ETCD_CFG_')) ||
    mounts.some(({ name, path }) => path.startsWith('/opt/bitnami/etcd/conf') && name !== 'empty-dir')
  );
}

/** The script has waited since about chart 8, which also added this variable. Milvus's script needs only one healthy peer. */
function waitsForPeers({ env, image }: ContainerSpec): boolean {
  return env.has('MY_STS_NAME') && !image.includes('milvus');
}
