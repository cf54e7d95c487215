import type { Message } from '../../api/advice/message.ts';
import { hasCommand, nextStep } from '../../api/advice/ranking.ts';
import { sentences, text } from '../../api/advice/text.ts';
import { counted } from '../../api/text.ts';
import { raftClusters as raftClusterResource } from '../../controller/cache/resource.ts';
import type { RaftClusterObject } from '../../controller/cache/resource.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { statefulSets } from '../../kube/resource.ts';
import { groupsIn } from '../discover/workloads.ts';
import type { Group } from '../discover/workloads.ts';
import { messageOf, worstOf } from '../io/outcome.ts';
import type { CommandOutcome } from '../io/outcome.ts';
import { inspect } from '../inspect/inspect.ts';
import { listPods } from '../kube/snapshot.ts';
import type { Snapshot } from '../kube/snapshot.ts';
import type { Line } from '../io/terminal.ts';
import { dataOf } from '../report/data.ts';
import { found, isCause, noteOf, orNoStep } from '../diagnosis/findings.ts';
import { cachedReads } from '../kube/cached-reads.ts';
import { diagnoseStore, withVerdict } from '../diagnosis/checks/diagnose-store.ts';
import type { Subject } from '../diagnosis/subject.ts';
import { ifPermitted } from '../diagnosis/unread.ts';
import { detailsLine, overviewOf } from '../report/overview.ts';
import type { Report } from '../diagnosis/report.ts';
import type { Session } from '../kube/session.ts';

export interface ScanFlags {
  readonly allNamespaces?: true;
  readonly useSecrets?: true;
}

/** Stores queried concurrently. With more, healthy stores would time out behind a slow API server. */
const concurrency = 8;

/** What is listed once for each namespace. */
interface Listed {
  readonly pods: Snapshot['pods'];
  readonly raftClusters: readonly RaftClusterObject[];
  readonly reads: Subject['reads'];
}

/** Text rows are printed as they arrive. JSON and YAML are one document, in the order of the StatefulSets. */
export async function scan(session: Session, flags: ScanFlags): Promise<CommandOutcome> {
  const { api, terminal, output } = session;
  const namespace = flags.allNamespaces ? undefined : session.namespace;
  terminal.progress('Listing StatefulSets...');
  const [sets, { value: raftClusters = [], unread }] = await Promise.all([
    api.list(statefulSets, { namespace }),
    ifPermitted('the RaftClusters', listRaftClusters(session, namespace)),
  ]);
  const groups = groupsIn(sets, raftClusters);
  const listed = new Map<string, Promise<Listed>>();
  const list = async (name: string) => ({
    pods: await listPods(api, name),
    raftClusters: raftClusters.filter(({ metadata }) => metadata.namespace === name),
    reads: cachedReads(api),
  });
  const listedIn = async (name: string) => {
    const result = listed.get(name) ?? list(name);
    listed.set(name, result);
    return result;
  };

  const named = groups.map(([{ set, type }]) => ({ namespace: set.namespace, name: set.name, store: type }));
  const { header, row } = overviewOf(named, namespace === undefined);
  if (!output && groups.length > 0) terminal.print(header);
  const reports: Report[] = [];
  let done = 0;
  const queue = groups.entries();
  const work = async (): Promise<void> => {
    for (const [index, group] of queue) {
      const report = await reportOn(session, group, listedIn, flags);
      reports[index] = { ...report, findings: [...report.findings, ...unread] };
      if (!output) terminal.print(row(report));
      terminal.progress(`Scanned ${++done} of ${counted(groups.length, 'store')}...`);
    }
  };
  await Promise.all(Array.from({ length: concurrency }, work));

  terminal.progress('');
  if (output) terminal.printData({ items: reports.map(dataOf) }, output);
  else if (reports.length > 0) terminal.print(footerOf(reports, unread.map(noteOf)));
  else terminal.note(`No supported stores found${namespace ? ` in namespace ${namespace}. Pass -A to scan all` : ''}.`);
  return worstOf(reports.map(({ verdict }) => verdict));
}

/** Empty without the CRD. */
async function listRaftClusters({ api }: Session, namespace: string | undefined) {
  return api.list(raftClusterResource, { namespace }).catch((error: unknown) => {
    if (error instanceof KubeError && error.code === 'unknownKind') return [];
    throw error;
  });
}

/** Never throws. An error becomes that store's row. */
async function reportOn(
  session: Session,
  group: Group,
  listedIn: (namespace: string) => Promise<Listed>,
  { useSecrets }: ScanFlags,
): Promise<Report> {
  const [{ set, type }] = group;
  const { namespace, name } = set;
  try {
    const { pods, raftClusters, reads } = await listedIn(namespace);
    const inspection = await inspect(session, {
      group,
      named: [],
      pods,
      flags: {},
      mayUseSecrets: useSecrets === true,
    });
    return await diagnoseStore(session, { inspection, raftClusters }, { isQuick: true, reads });
  } catch (error) {
    const about = { namespace, name, store: type, statefulSets: group.map((each) => each.set.name) };
    const finding = orNoStep(found('Access', 'QueryFailed', messageOf(error)), 'The plugin has not seen the store.');
    const headlines = [{ verdict: 'unknown', text: 'Cannot query the pods.' } as const];
    return withVerdict({ ...about, headlines, members: [], findings: [finding] });
  }
}

/** Why each store is unknown or unsupported, with its next step, and the command that shows the first finding. */
function footerOf(reports: readonly Report[], remarks: readonly Message[]): readonly Line[] {
  const causes = reports
    .filter(({ verdict, unsupported }) => verdict === 'unknown' || unsupported !== undefined)
    .map((report) => text`${report.namespace}/${report.name}: ${report.unsupported ?? whyUnknown(report)}`);
  const finding = reports.find(({ verdict }) => verdict === 'findings');
  const details =
    finding && detailsLine({ kind: 'QueryPods', namespace: finding.namespace, store: [`sts/${finding.name}`] });
  const footer = [...remarks, ...causes, ...(details === undefined ? [] : [details])];
  return footer.length > 0 ? ['', ...footer] : [];
}

/** The causes up to the next step. */
function whyUnknown({ findings }: Report): Message {
  const causes = findings.filter(isCause);
  const next = nextStep(causes);
  if (next?.steps.some(hasCommand) !== true) return sentences(...causes.map(noteOf));
  const earlier = causes.slice(0, causes.indexOf(next.finding));
  return sentences(...[...earlier, { ...next.finding, steps: next.steps }].map(noteOf));
}
