import type { Message } from '../../api/advice/message.ts';
import { text } from '../../api/advice/text.ts';
import { raftClusters } from '../../controller/cache/resource.ts';
import { inspectNamed } from '../inspect/inspect.ts';
import type { SecretFlag, StoreFlags, Targets } from '../io/arguments.ts';
import { verbatim } from '../io/layout.ts';
import { CommandError } from '../io/outcome.ts';
import type { Verdict } from '../io/outcome.ts';
import { storeArgumentsOf, storeWords } from '../io/repeated-flags.ts';
import type { Line } from '../io/terminal.ts';
import type { Session } from '../kube/session.ts';
import { replacementOf } from '../replace/replacement.ts';
import type { Replacement } from '../replace/replacement.ts';
import { readSubject } from '../replace/subject.ts';
import { dataOf } from '../report/data.ts';
import { listDeletingPvcs, withDeletingPvcs } from '../report/deleting-pvcs.ts';
import { reportFromPods } from '../report/from-pods.ts';
import { readRaftCluster } from '../report/from-raft-cluster.ts';

export interface ReplaceFlags extends StoreFlags {
  readonly replace?: string;
  readonly acceptDataLoss?: true;
}

/**
 * Previews the replacement of one pod's member, and changes nothing. The pods are always queried, because a stored status
 * can be old. The verdict is that of the preview alone: a broken pod is the reason to run it.
 */
export async function statusReplace(
  session: Session,
  targets: Targets,
  pod: string,
  flags: ReplaceFlags,
): Promise<Verdict> {
  const { terminal, namespace, output } = session;
  const { kind, names } = targets;
  const store = kind === 'RaftCluster' ? await storeOf(session, names[0], flags) : { named: names, flags };
  terminal.progress('Querying pods...');
  const inspection = await inspectNamed(session, store);
  const deleting = await listDeletingPvcs(session.api, namespace);
  const report = withDeletingPvcs(reportFromPods(inspection), deleting, inspection.snapshot.pods);
  const acceptsLosses = flags.acceptDataLoss === true;
  const [target = names[0], ...others] = kind === 'RaftCluster' ? names : storeWords({ named: names, flags: {} });
  const rest = [...others, ...storeWords({ named: [], flags }), ...(acceptsLosses ? ['--accept-data-loss'] : [])];
  const preview = { target, flags: rest };
  const replacement = replacementOf(await readSubject(session, inspection, pod), acceptsLosses, preview);
  if (output) terminal.printData({ ...dataOf(report), replacement }, output);
  else
    terminal.print([
      [`${namespace}/${names[0]}: `, { text: report.summary, tone: report.verdict }],
      '',
      ...textOf(replacement),
    ]);
  return replacement.verdict;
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

function textOf({ summary, verdict, notes, commands }: Replacement<Message>): readonly Line[] {
  const lines = commands.map((command, index) =>
    verbatim(text`  ${command}${index < commands.length - 1 ? ' &&' : ''}`),
  );
  const steps =
    lines.length > 0
      ? ['', 'Nothing was changed. Paste these commands, which stop at the first failure:', ...lines]
      : [];
  return [{ text: summary, tone: verdict }, ...notes, ...steps];
}
