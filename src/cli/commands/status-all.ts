import { step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import { projectSet } from '../../controller/cache/projections.ts';
import { raftClusters } from '../../controller/cache/resource.ts';
import type { RaftClusterObject } from '../../controller/cache/resource.ts';
import { statefulSets } from '../../kube/resource.ts';
import { CommandError, worstOf } from '../io/outcome.ts';
import type { CommandOutcome } from '../io/outcome.ts';
import type { Session } from '../kube/session.ts';
import { listPods, snapshotOf } from '../kube/snapshot.ts';
import { dataOf } from '../report/data.ts';
import { cachedReads } from '../kube/cached-reads.ts';
import { diagnoseStore } from '../diagnosis/checks/diagnose-store.ts';
import { readRaftCluster } from '../diagnosis/stored-cluster.ts';
import { detailsLine, overviewOf } from '../report/overview.ts';
import type { Report } from '../diagnosis/report.ts';

/** One row for each RaftCluster, as `kubectl get` without a name. Only the API server is queried. */
export async function statusOfAll(session: Session, allNamespaces: boolean): Promise<CommandOutcome> {
  const { api, terminal, namespace, output } = session;
  const objects = (await api.serves(raftClusters))
    ? await api.list(raftClusters, allNamespaces ? {} : { namespace })
    : [];
  const reports: Report[] = [];
  for (const [name, inNamespace] of Map.groupBy(objects, ({ metadata }) => metadata.namespace ?? ''))
    reports.push(...(await reportsIn(session, name, inNamespace)));

  if (output) terminal.printData({ items: reports.map(dataOf) }, output);
  else if (objects.length === 0) {
    const scan = step(
      { kind: 'FindStores', namespace: allNamespaces ? undefined : namespace },
      { lead: 'To find stores, run' },
    );
    terminal.note(text`No RaftClusters found${allNamespaces ? '' : ` in namespace ${namespace}`}. ${scan}`);
  } else {
    const { header, row } = overviewOf(reports, allNamespaces);
    const first = reports.find(({ verdict }) => verdict !== 'healthy');
    const details = first && detailsLine({ kind: 'ShowStatus', namespace: first.namespace, raftCluster: first.name });
    terminal.print([...header, ...reports.flatMap(row), ...(details === undefined ? [] : ['', details])]);
  }
  return worstOf([...reports.map(({ verdict }) => verdict), reports.length < objects.length ? 'unknown' : 'healthy']);
}

/** A RaftCluster that cannot be read is reported as an error, and does not hide the others. */
async function reportsIn(session: Session, namespace: string, objects: readonly RaftClusterObject[]) {
  const { api, terminal } = session;
  const reads = cachedReads(api);
  const [sets, pods] = await Promise.all([api.list(statefulSets, { namespace }), listPods(api, namespace)]);
  const reports = objects.map(async (object) => {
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
      return await diagnoseStore(session, { cluster, snapshot }, { isQuick: true, reads });
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      terminal.error(`${namespace}: ${error.message}`);
      return [];
    }
  });
  return (await Promise.all(reports)).flat();
}
