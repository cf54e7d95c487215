import type { Finding } from '../../api/advice/finding.ts';
import { step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import { projectSet } from '../../controller/cache/projections.ts';
import { raftClusters } from '../../controller/cache/resource.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { statefulSets } from '../../kube/resource.ts';
import { formatTime } from '../../ports/wall-time.ts';
import type { Targets } from '../io/arguments.ts';
import { CommandError, worstOf } from '../io/outcome.ts';
import type { CommandOutcome } from '../io/outcome.ts';
import { inspectNamed } from '../inspect/inspect.ts';
import { dataOf } from '../report/data.ts';
import { diagnoseStore } from '../diagnosis/checks/diagnose-store.ts';
import { readRaftCluster } from '../diagnosis/stored-cluster.ts';
import { listPods, snapshotOf } from '../kube/snapshot.ts';
import { reportText } from '../report/text.ts';
import { previewOf } from '../diagnosis/preview.ts';
import type { Report } from '../diagnosis/report.ts';
import { screenText } from '../report/screen.ts';
import type { Session } from '../kube/session.ts';
import { statusReplace } from './status-replace.ts';
import type { PreviewFlags } from './status-replace.ts';

export interface StatusFlags extends PreviewFlags {
  readonly replicas?: number;
  readonly watch?: true;
}

/** Milliseconds between two reads of a watched RaftCluster. */
const watchInterval = 2000;

export async function status(session: Session, { kind, names }: Targets, flags: StatusFlags): Promise<CommandOutcome> {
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
  const inspection = await inspectNamed(session, { named, flags, scaling });
  const report = await diagnoseStore(session, { inspection });
  return scaling ? { ...report, preview: previewOf(inspection, report, named[0], scaling.replicas) } : report;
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
  return diagnoseStore(session, { cluster, snapshot: snapshotOf(namespace, sets, await listPods(api, namespace)) });
}

/** Polls, because the report also depends on pods and StatefulSets. Runs until an error or a signal. */
async function watchRaftCluster(session: Session, name: string): Promise<never> {
  const { terminal, clock, output } = session;
  for (let shown: string | undefined; ; await clock.sleep(watchInterval)) {
    try {
      const report = await fromRaftCluster(session, name);
      const state = shapeOfReport(report);
      if (state === shown) continue;
      if (shown !== undefined && output === 'yaml') terminal.print(['---']);
      if (shown !== undefined && output === undefined) terminal.print(['', `--- ${formatTime(clock.now().wall)}`]);
      print(session, report);
      shown = state;
    } catch (error) {
      if (shown === undefined || !(error instanceof KubeError)) throw error;
      if (shown !== '') terminal.note(`Retrying: ${error.message}`);
      shown = '';
    }
  }
}

/** Without the lines of logs and the countdowns, which change while nothing else does. */
function shapeOfReport({ findings, ...rest }: Report): string {
  const isVolatile = ({ source, cause }: Finding) =>
    source === 'Log' ||
    cause === 'CauseUnknown' ||
    cause === 'ErrorsLogged' ||
    (source === 'Remark' && cause === 'Settling');
  return JSON.stringify([rest, findings.map((finding) => (isVolatile(finding) ? finding.cause : finding))]);
}

function print({ terminal, clock, output, isWide }: Session, report: Report): void {
  const now = clock.now().wall;
  if (output) terminal.printData(dataOf(report), output);
  else terminal.print(isWide ? reportText(report, now) : screenText(report, now, (lines) => terminal.fits(lines)));
}
