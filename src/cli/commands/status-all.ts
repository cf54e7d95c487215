import { sh } from '../../api/shell.ts';
import { projectSet } from '../../controller/cache/projections.ts';
import { raftClusters } from '../../controller/cache/resource.ts';
import type { RaftClusterObject } from '../../controller/cache/resource.ts';
import { statefulSets } from '../../kube/resource.ts';
import { CommandError, worstOf } from '../io/outcome.ts';
import type { Verdict } from '../io/outcome.ts';
import type { Session } from '../kube/session.ts';
import { listPods, snapshotOf } from '../kube/snapshot.ts';
import { listDeletingPvcs, withDeletingPvcs } from '../report/deleting-pvcs.ts';
import { readRaftCluster, reportFromRaftCluster } from '../report/from-raft-cluster.ts';
import { overviewOf } from '../report/overview.ts';
import type { Report } from '../report/report.ts';

/** One row for each RaftCluster, as `kubectl get` without a name. Only the API server is queried. */
export async function statusOfAll(session: Session, allNamespaces: boolean): Promise<Verdict> {
  const { api, terminal, namespace, output } = session;
  const objects = (await api.serves(raftClusters))
    ? await api.list(raftClusters, allNamespaces ? {} : { namespace })
    : [];
  const reports: Report[] = [];
  for (const [name, inNamespace] of Map.groupBy(objects, ({ metadata }) => metadata.namespace ?? ''))
    reports.push(...(await reportsIn(session, name, inNamespace)));

  if (output) terminal.printData({ items: reports }, output);
  else if (objects.length === 0) {
    const [where, scope] = allNamespaces ? ['', ['-A']] : [` in namespace ${namespace}`, ['-n', namespace]];
    terminal.note(`No RaftClusters found${where}. To find stores, run \`${sh`kubectl raft scan ${scope}`}\`.`);
  } else {
    const { header, row } = overviewOf(reports, allNamespaces);
    const first = reports.find(({ verdict }) => verdict !== 'healthy');
    const details = first && sh`Details: kubectl raft status ${first.name} -n ${first.namespace}`;
    terminal.print([...header, ...reports.flatMap(row), ...(details === undefined ? [] : ['', details])]);
  }
  return worstOf([...reports.map(({ verdict }) => verdict), reports.length < objects.length ? 'unknown' : 'healthy']);
}

/** A RaftCluster that cannot be read is reported as an error, and does not hide the others. */
async function reportsIn({ api, terminal }: Session, namespace: string, objects: readonly RaftClusterObject[]) {
  const [sets, pods, deleting] = await Promise.all([
    api.list(statefulSets, { namespace }),
    listPods(api, namespace),
    listDeletingPvcs(api, namespace),
  ]);
  return objects.flatMap((object) => {
    try {
      const cluster = readRaftCluster(object);
      const own = sets.filter(({ metadata }) =>
        cluster.spec.members.some((each) => each.statefulSet === metadata.name),
      );
      const snapshot = snapshotOf(
        namespace,
        own.map((set) => projectSet(set)),
        pods,
      );
      return withDeletingPvcs(reportFromRaftCluster(cluster, snapshot), deleting, pods);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      terminal.error(`${namespace}: ${error.message}`);
      return [];
    }
  });
}
