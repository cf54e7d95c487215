import { raftClusters } from '../../../controller/cache/resource.ts';
import { inspectNamed } from '../../inspect/inspect.ts';
import type { Inspection } from '../../inspect/inspect.ts';
import type { SecretFlag, StoreFlags, Targets } from '../../io/arguments.ts';
import { CommandError } from '../../io/outcome.ts';
import { storeArgumentsOf, storeWords } from '../../io/repeated-flags.ts';
import type { Session } from '../../kube/session.ts';
import { readRaftCluster } from '../../diagnosis/stored-cluster.ts';

/** Queries the pods also for a RaftCluster, because a stored status can be old. */
export async function inspectTarget(
  session: Session,
  { kind, names }: Targets,
  flags: StoreFlags,
): Promise<Inspection> {
  const store = kind === 'RaftCluster' ? await storeOf(session, names[0], flags) : { named: names, flags };
  session.terminal.progress('Querying pods...');
  return inspectNamed(session, store);
}

/** The target as the user typed it, with the flags that reach it. */
export function targetWords({ kind, names }: Targets, flags: StoreFlags): readonly string[] {
  return kind === 'RaftCluster' ? [...names, ...storeWords({ named: [], flags })] : storeWords({ named: names, flags });
}

/** The StatefulSets and connection settings of a RaftCluster. Those that the user gave take precedence. */
async function storeOf({ api, namespace }: Session, name: string, given: StoreFlags) {
  const object = await api.find(raftClusters, { namespace, name });
  if (!object)
    throw new CommandError(
      `RaftCluster ${name} does not exist in namespace ${namespace}. For a StatefulSet, write sts/${name}.`,
    );
  const { spec } = readRaftCluster(object);
  const hasLogin = (given.tokenSecret ?? given.tokenFile ?? given.passwordSecret) !== undefined;
  if (spec.admin.kubernetesAuth && !hasLogin)
    throw new CommandError(
      `RaftCluster ${name} uses a Kubernetes login, which the plugin cannot. Pass --token-secret or --token-file.`,
    );
  const { named, flags } = storeArgumentsOf(spec);
  const ignored = hasLogin ? ['tokenSecret', 'passwordSecret', 'username'] : [];
  const derived = Object.entries(flags).flatMap(([key, value]) => {
    if (value === undefined || ignored.includes(key)) return [];
    const flag = `--${key.replaceAll(/[A-Z]/g, '-$&').toLowerCase()}`;
    return [[key, typeof value === 'object' ? ({ ...value, flag } satisfies SecretFlag) : value] as const];
  });
  return { named, flags: { ...Object.fromEntries(derived), ...given } };
}
