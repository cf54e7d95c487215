import { counted } from '../../api/text.ts';
import { stores } from '../../api/stores.ts';
import { statefulSets } from '../../kube/resource.ts';
import { groupsIn } from '../discover/workloads.ts';
import type { Group } from '../discover/workloads.ts';
import { messageOf, worstOf } from '../io/outcome.ts';
import type { Verdict } from '../io/outcome.ts';
import { inspect } from '../inspect/inspect.ts';
import { listPods } from '../kube/snapshot.ts';
import type { Snapshot } from '../kube/snapshot.ts';
import { table } from '../io/terminal.ts';
import type { Line } from '../io/terminal.ts';
import { reportFromPods } from '../report/from-pods.ts';
import type { Report } from '../report/report.ts';
import type { Session } from '../kube/session.ts';

export interface ScanFlags {
  readonly allNamespaces?: true;
  readonly useSecrets?: true;
}

/** Stores queried concurrently. With more, healthy stores would time out behind a slow API server. */
const concurrency = 8;

export async function scan(session: Session, flags: ScanFlags): Promise<Verdict> {
  const { api, terminal, output } = session;
  const namespace = flags.allNamespaces ? undefined : session.namespace;
  terminal.progress('Listing StatefulSets...');
  const groups = groupsIn(await api.list(statefulSets, { namespace }));
  const pods = new Map<string, Promise<Snapshot['pods']>>();
  const podsIn = async (name: string) => {
    if (!pods.has(name)) pods.set(name, listPods(api, name));
    return pods.get(name) ?? new Map();
  };

  const reports: Report[] = [];
  let done = 0;
  const queue = groups.entries();
  const work = async (): Promise<void> => {
    for (const [index, group] of queue) {
      reports[index] = await reportOn(session, group, podsIn, flags);
      terminal.progress(`Scanned ${++done} of ${counted(groups.length, 'store')}...`);
    }
  };
  await Promise.all(Array.from({ length: concurrency }, work));

  terminal.progress('');
  if (output) terminal.printData({ items: reports }, output);
  else if (reports.length > 0) terminal.print(scanText(reports, namespace === undefined));
  else terminal.note(`No supported stores found${namespace ? ` in namespace ${namespace}. Pass -A to scan all` : ''}.`);
  return worstOf(reports.map(({ verdict }) => verdict));
}

/** Never throws. An error becomes that store's row. */
async function reportOn(
  session: Session,
  group: Group,
  podsIn: (namespace: string) => Promise<Snapshot['pods']>,
  { useSecrets }: ScanFlags,
): Promise<Report> {
  const [{ set, type }] = group;
  const { namespace, name } = set;
  try {
    const pods = await podsIn(namespace);
    return reportFromPods(
      await inspect(session, { group, named: [], pods, flags: {}, mayUseSecrets: useSecrets === true }),
    );
  } catch (error) {
    const about = { namespace, name, store: type, statefulSets: group.map((each) => each.set.name) };
    return { ...about, verdict: 'unknown', summary: 'Cannot query the pods.', members: [], notes: [messageOf(error)] };
  }
}

function scanText(reports: readonly Report[], isAll: boolean): readonly Line[] {
  const rows = reports.map((report) => [
    report.namespace,
    report.name,
    stores[report.store].name,
    ...[report.voters, report.liveVoters, report.deadVoters, report.faultTolerance].map((count) =>
      String(count ?? '-'),
    ),
    { text: report.summary, tone: report.verdict },
  ]);
  const header = ['NAMESPACE', 'NAME', 'STORE', 'VOTERS', 'LIVE', 'DEAD', 'TOLERANCE', 'STATUS'];
  const causes = reports
    .filter(({ verdict }) => verdict === 'unknown')
    .map(({ namespace, name, notes }) => `${namespace}/${name}: ${notes.at(-1) ?? ''}`);
  const finding = reports.find(({ verdict }) => verdict === 'findings');
  const footer = [
    ...causes,
    ...(finding ? [`Details: kubectl raft status sts/${finding.name} -n ${finding.namespace}`] : []),
  ];
  return [
    ...table([header, ...rows].map((row) => row.slice(isAll ? 0 : 1))),
    ...(footer.length > 0 ? ['', ...footer] : []),
  ];
}
