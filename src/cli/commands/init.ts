import { group, kind, version } from '../../api/raftcluster.ts';
import type { StoreFlags, Targets } from '../io/arguments.ts';
import { secretKeyOf, specOf } from '../discover/manifest.ts';
import { describeSource } from '../discover/values.ts';
import { CommandError } from '../io/outcome.ts';
import type { Verdict } from '../io/outcome.ts';
import { inspectNamed } from '../inspect/inspect.ts';
import type { Inspection } from '../inspect/inspect.ts';
import { reportFromPods } from '../report/from-pods.ts';
import type { Session } from '../kube/session.ts';

/** Always prints the manifest. The verdict is healthy if its settings work, even if the store is unhealthy. */
export async function init(session: Session, targets: Targets, flags: StoreFlags): Promise<Verdict> {
  const { terminal, namespace, output = 'yaml' } = session;
  if (targets.kind !== 'StatefulSet') throw new CommandError('init needs a StatefulSet: write sts/NAME.');
  terminal.progress('Querying pods...');
  const inspection = await inspectNamed(session, { named: targets.names, flags, isForManifest: true });
  const report = reportFromPods(inspection);
  const metadata = { name: report.name, namespace };
  terminal.printData(
    { apiVersion: `${group}/${version}`, kind, metadata, spec: specOf(inspection.discovered) },
    output,
  );

  const missing = missingSecrets(inspection);
  const { state, raft } = inspection.context;
  const isVerified = state.quorumHealthy !== 'Unknown' && raft.views.length > 0 && raft.misnamed.length === 0;
  const tested = `${raft.views.length} of ${podCount(inspection)} pods responded with these settings`;
  const note = (text: string) => terminal.note(`${namespace}/${report.name}: ${text}`);
  note(`${tested}. ${report.summary}`);
  const isComplete = isVerified && raft.views.length === podCount(inspection);
  terminal.note(...(isComplete ? [] : report.notes), ...missing);
  if (isVerified && missing.length === 0) return 'healthy';
  terminal.note('The manifest is not verified. Correct it before you apply it.');
  return 'unknown';
}

function podCount({ snapshot: { sets, pods } }: Inspection): number {
  return [...pods.values()].filter(({ ownerName }) => sets.has(ownerName ?? '')).length;
}

/** Credentials that worked for the plugin, but that a RaftCluster cannot refer to. */
function missingSecrets({ discovered: { credentials } }: Inspection): readonly string[] {
  return (['token', 'password'] as const).flatMap((what) => {
    const credential = credentials[what];
    if (!credential || secretKeyOf(credential)) return [];
    const state = `The ${what} is in ${describeSource(credential.source)}, but the operator needs it as a Secret key of its own.`;
    return `${state} Create that Secret and pass --${what}-secret.`;
  });
}
