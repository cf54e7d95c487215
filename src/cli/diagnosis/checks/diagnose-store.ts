/** The one way to a report, so that every command reaches the same verdict on a store. */
import { ranked } from '../../../api/advice/ranking.ts';
import { settingsOf } from '../../../membership/model/settings.ts';
import { managesAny, raftClustersNear } from '../../discover/raft-clusters.ts';
import { withRecordedDifferences } from '../../inspect/lasting-copies.ts';
import { worstOf } from '../../io/outcome.ts';
import { storeArgumentsOf } from '../../io/repeated-flags.ts';
import { viaRaftCluster, viaStatefulSets } from '../../io/steps.ts';
import { cachedReads } from '../../kube/cached-reads.ts';
import type { Session } from '../../kube/session.ts';
import { withEverySet } from '../access-advice.ts';
import { diagnosisChecks } from './checks.ts';
import { withUnreadDifferences } from '../copies.ts';
import { diagnosisFromPods } from '../from-pods.ts';
import { diagnosisFromRaftCluster } from '../from-raft-cluster.ts';
import { readRaftCluster } from '../stored-cluster.ts';
import type { StoredCluster } from '../stored-cluster.ts';
import { operationOf } from '../operation.ts';
import type { DraftReport, Report } from '../report.ts';
import { optionalRead } from '../unread.ts';
import type { QueriedStore, DiagnosisSource, Subject } from '../subject.ts';
import { withOperatorVerdict } from './operator-verdict.ts';

interface Options {
  /** Skips the checks that only explain the verdict. */
  readonly isQuick?: boolean;
  /** Lets several diagnoses share their reads. */
  readonly reads?: Subject['reads'];
}

type Start = readonly [DraftReport, Omit<Subject, 'session' | 'reads'>];

export async function diagnoseStore(session: Session, source: DiagnosisSource, options: Options = {}): Promise<Report> {
  const { isQuick = false, reads = cachedReads(session.api) } = options;
  const [start, about] = 'inspection' in source ? await fromPods(session, source) : fromRaftCluster(source);
  const subject = { ...about, session, reads };
  let diagnosis = start;
  // A store without Raft has no members to check.
  for (const { run, onlyExplains } of start.usesRaft === false ? [] : diagnosisChecks) {
    if (onlyExplains && isQuick) continue;
    const checked = await run(diagnosis, subject);
    diagnosis = onlyExplains ? { ...checked, headlines: diagnosis.headlines } : checked;
  }
  return withVerdict(withOperatorVerdict(diagnosis, subject.cluster));
}

/** The only place that computes a verdict. */
export function withVerdict(diagnosis: DraftReport): Report {
  const { headlines, usesRaft, findings } = diagnosis;
  const verdict = worstOf(headlines.map((headline) => headline.verdict));
  const opening = verdict === 'healthy' && usesRaft !== false ? ['Healthy.'] : [];
  const summary = [...opening, ...headlines.flatMap(({ text }) => text ?? [])].join(' ');
  return { ...diagnosis, verdict, summary, findings: ranked(findings) };
}

function fromRaftCluster({ cluster, snapshot }: Exclude<DiagnosisSource, QueriedStore>): Start {
  const given = storeArgumentsOf(cluster.spec);
  const settings = settingsOf(snapshot.namespace, cluster.spec);
  const about = { cluster, snapshot, settings, given, via: viaRaftCluster(given) };
  return [diagnosisFromRaftCluster(cluster, snapshot), about];
}

/** A RaftCluster adds what one query cannot show. */
async function fromPods(session: Session, source: QueriedStore): Promise<Start> {
  const { snapshot, context } = source.inspection;
  const { value: cluster, unread, hasFailed } = await optionalRead('the RaftCluster', managerOf(session, source));
  const { members, copyCheck } = cluster?.status ?? {};
  const inspection = { ...source.inspection, context: withRecordedDifferences(context, copyCheck?.differences) };
  const given = withEverySet(inspection);
  const operation = cluster && operationOf({ ...cluster, namespace: snapshot.namespace });
  const about = { cluster, inspection, snapshot, settings: context.settings, given };
  const queried = diagnosisFromPods(inspection, source.retry, members);
  // A user who may not read RaftClusters gets the verdict of the pods alone.
  const diagnosis = hasFailed === true ? withUnreadDifferences(queried, context) : queried;
  return [
    { ...diagnosis, findings: [...diagnosis.findings, ...unread], ...(operation && { operation }) },
    { ...about, via: viaStatefulSets(inspection.given) },
  ];
}

async function managerOf({ api }: Session, source: QueriedStore): Promise<StoredCluster | undefined> {
  const { namespace, sets } = source.inspection.snapshot;
  const names = [...sets.keys()];
  const objects = source.raftClusters ?? (await raftClustersNear(api, namespace, names));
  const object = objects.find((each) => managesAny(each, names));
  return object && readRaftCluster(object);
}
