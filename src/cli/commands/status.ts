import { step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { projectSet } from '../../controller/cache/projections.ts';
import { raftClusters } from '../../controller/cache/resource.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { statefulSets } from '../../kube/resource.ts';
import { settingsOf } from '../../membership/model/settings.ts';
import { formatTime } from '../../ports/wall-time.ts';
import { deletionGuardOf } from '../check/deletion-guard.ts';
import { managesAny, raftClustersNear } from '../discover/raft-clusters.ts';
import type { Targets } from '../io/arguments.ts';
import { CommandError, worstOf } from '../io/outcome.ts';
import type { Verdict } from '../io/outcome.ts';
import { inspectNamed } from '../inspect/inspect.ts';
import { withRecordedDifferences } from '../inspect/lasting-copies.ts';
import { storeArgumentsOf } from '../io/repeated-flags.ts';
import { viaRaftCluster, viaStatefulSets } from '../io/steps.ts';
import { withLogs } from '../diagnosis/logs/logs.ts';
import { withNetwork } from '../diagnosis/network/network.ts';
import { withEverySet } from '../diagnosis/access-advice.ts';
import { dataOf } from '../report/data.ts';
import { withRemovalAdvice } from '../diagnosis/dead-members.ts';
import { listDeletingPvcs, withDeletingPvcs } from '../diagnosis/deleting-pvcs.ts';
import { readRaftCluster, reportFromRaftCluster } from '../diagnosis/from-raft-cluster.ts';
import { listPods, snapshotOf } from '../kube/snapshot.ts';
import { reportText } from '../report/text.ts';
import { reportFromPods } from '../diagnosis/from-pods.ts';
import { withOfflineStreams } from '../diagnosis/offline-streams.ts';
import { operationOf } from '../diagnosis/operation.ts';
import { previewOf } from '../diagnosis/preview.ts';
import { withReplacements } from '../diagnosis/replacements.ts';
import type { Report } from '../diagnosis/report.ts';
import { screenText } from '../report/screen.ts';
import { withWaiting } from '../diagnosis/waiting.ts';
import type { Session } from '../kube/session.ts';
import { withSetup } from '../diagnosis/setup/setup.ts';
import { statusReplace } from './status-replace.ts';
import type { PreviewFlags } from './status-replace.ts';

export interface StatusFlags extends PreviewFlags {
  readonly replicas?: number;
  readonly watch?: true;
}

/** Milliseconds between two reads of a watched RaftCluster. */
const watchInterval = 2000;

export async function status(session: Session, { kind, names }: Targets, flags: StatusFlags): Promise<Verdict> {
  const { watch, ...others } = flags;
  const [name] = names;
  if (kind === 'StatefulSet' && watch)
    throw new CommandError('--watch needs a RaftCluster: pass its name without sts/.');
  if (kind === 'RaftCluster' && names.length > 1)
    throw new CommandError('Name one RaftCluster, or StatefulSets as sts/NAME.');
  if (flags.replace !== undefined && (watch || flags.replicas !== undefined))
    throw new CommandError('--replace cannot be combined with --replicas or --watch.');
  if (flags.replace !== undefined) return statusReplace(session, { kind, names }, flags.replace, flags);
  if (flags.acceptDataLoss) throw new CommandError('--accept-data-loss needs --replace.');
  if (kind === 'RaftCluster' && Object.keys(others).length > 0)
    throw new CommandError(`--replicas and the connection flags need a StatefulSet, such as sts/${name}.`);
  if (watch) return watchRaftCluster(session, name);
  const report = kind === 'StatefulSet' ? await fromPods(session, names, flags) : await fromRaftCluster(session, name);
  print(session, report);
  return worstOf([report.verdict, report.preview?.verdict ?? 'healthy']);
}

async function fromPods(session: Session, named: Targets['names'], flags: StatusFlags): Promise<Report> {
  const { replicas } = flags;
  const scaling = replicas === undefined ? undefined : { statefulSet: named[0], replicas };
  session.terminal.progress('Querying pods...');
  const direct = await inspectNamed(session, { named, flags, scaling });
  const { members, copyCheck, ...managed } = await managedBy(session, [...direct.snapshot.sets.keys()]);
  const inspection = { ...direct, context: withRecordedDifferences(direct.context, copyCheck?.differences) };
  const { snapshot, context, given } = inspection;
  const site = { snapshot, settings: context.settings, via: viaStatefulSets(given) };
  const queried = await withOfflineStreams(session, inspection, reportFromPods(inspection, ['status'], members));
  const logged = await withLogs(session, withSetup(queried, snapshot), site);
  const found = await withReplacements(session, await withNetwork(session, logged, snapshot), site);
  const deleting = await listDeletingPvcs(session.api, session.namespace);
  const report = withDeletingPvcs(
    await withWaiting(session.api, withRemovalAdvice({ ...found, ...managed }, withEverySet(inspection), 'Pods')),
    deleting,
    inspection.snapshot.pods,
  );
  return scaling ? { ...report, preview: previewOf(inspection, report, named[0], scaling.replicas) } : report;
}

/** The verdict comes from the pods, so a RaftCluster that cannot be read is only left out. */
async function managedBy(
  { api, namespace }: Session,
  sets: readonly string[],
): Promise<Pick<Report, 'operation' | 'deletionGuard'> & Pick<RaftClusterStatus, 'members' | 'copyCheck'>> {
  try {
    const object = (await raftClustersNear(api, namespace, sets)).find((each) => managesAny(each, sets));
    const cluster = object && readRaftCluster(object);
    if (!cluster) return {};
    const operation = operationOf({ ...cluster, namespace });
    return {
      operation,
      members: cluster.status.members ?? [],
      copyCheck: cluster.status.copyCheck,
      deletionGuard: await deletionGuardOf(api, namespace, cluster),
    };
  } catch (error) {
    if (error instanceof CommandError || error instanceof KubeError) return {};
    throw error;
  }
}

async function fromRaftCluster(session: Session, name: string): Promise<Report> {
  const { api, namespace } = session;
  const object = await api.find(raftClusters, { namespace, name });
  if (!object) {
    const query = step(
      { kind: 'QueryPods', namespace, store: [`sts/${name}`] },
      { lead: 'To query a StatefulSet directly, run' },
    );
    throw new CommandError(text`RaftCluster ${name} does not exist in namespace ${namespace}. ${query}`);
  }
  const cluster = readRaftCluster(object);
  const found = await Promise.all(
    cluster.spec.members.map(async ({ statefulSet }) => api.find(statefulSets, { namespace, name: statefulSet })),
  );
  const sets = found.flatMap((set) => (set ? projectSet(set) : []));
  const [pods, deleting] = await Promise.all([listPods(api, namespace), listDeletingPvcs(api, namespace)]);
  const snapshot = snapshotOf(namespace, sets, pods);
  const given = storeArgumentsOf(cluster.spec);
  const site = { snapshot, settings: settingsOf(namespace, cluster.spec), via: viaRaftCluster(given) };
  const stored = await withLogs(session, withSetup(reportFromRaftCluster(cluster, snapshot), snapshot), site);
  const report = withDeletingPvcs(
    withRemovalAdvice(
      await withReplacements(session, await withNetwork(session, stored, snapshot), site),
      given,
      'RaftCluster',
    ),
    deleting,
    pods,
  );
  return { ...(await withWaiting(api, report)), deletionGuard: await deletionGuardOf(api, namespace, cluster) };
}

/** Polls, because the report also depends on pods and StatefulSets. Runs until an error or a signal. */
async function watchRaftCluster(session: Session, name: string): Promise<never> {
  const { terminal, clock, output } = session;
  for (let shown: string | undefined; ; await clock.sleep(watchInterval)) {
    try {
      const report = await fromRaftCluster(session, name);
      if (JSON.stringify(report) === shown) continue;
      if (shown !== undefined && output === 'yaml') terminal.print(['---']);
      if (shown !== undefined && output === undefined) terminal.print(['', `--- ${formatTime(clock.now().wall)}`]);
      print(session, report);
      shown = JSON.stringify(report);
    } catch (error) {
      if (shown === undefined || !(error instanceof KubeError)) throw error;
      if (shown !== '') terminal.note(`Retrying: ${error.message}`);
      shown = '';
    }
  }
}

function print({ terminal, clock, output, isWide }: Session, report: Report): void {
  const now = clock.now().wall;
  if (output) terminal.printData(dataOf(report), output);
  else terminal.print(isWide ? reportText(report, now) : screenText(report, now, (lines) => terminal.fits(lines)));
}
