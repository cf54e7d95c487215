import { step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import { raftClusters } from '../../controller/cache/resource.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { cachedReads } from '../kube/cached-reads.ts';
import { checkCrd, checkOperator, findOperators } from '../check/installation.ts';
import type { OperatorDeployment } from '../check/installation.ts';
import { checkPrerequisites, checkVersion } from '../check/prerequisites.ts';
import { checkPvcs } from '../check/pvcs.ts';
import { checkRaftCluster } from '../check/raft-cluster.ts';
import { failed, passed, unlessForbidden } from '../check/result.ts';
import type { CheckResult } from '../check/result.ts';
import type { Line } from '../io/terminal.ts';
import type { Session } from '../kube/session.ts';
import { worstOf } from '../io/outcome.ts';
import type { CommandOutcome } from '../io/outcome.ts';
import { ifPermitted } from '../diagnosis/unread.ts';
import { listDeletingPvcs } from '../diagnosis/deleting-pvcs.ts';

export interface CheckFlags {
  readonly pre?: true;
  readonly allNamespaces?: true;
}

const marks: Readonly<Record<CommandOutcome, string>> = { healthy: 'ok     ', findings: 'FAILED ', unknown: 'unknown' };

export async function check(session: Session, flags: CheckFlags): Promise<CommandOutcome> {
  const { api, terminal, namespace, output } = session;
  terminal.progress('Checking...');
  const results: readonly CheckResult[] = [
    checkVersion(await api.version()),
    ...(flags.pre ? await checkPrerequisites(api, namespace) : await checkInstallation(session, flags)),
  ];
  if (output) terminal.printData({ items: results.map((result) => ({ ...result, namespace: undefined })) }, output);
  else terminal.print(flags.allNamespaces ? briefLines(results) : results.flatMap(linesOf));
  return worstOf(results.map(({ verdict }) => verdict));
}

async function checkInstallation(session: Session, { allNamespaces }: CheckFlags): Promise<readonly CheckResult[]> {
  const { api, namespace } = session;
  let operators: readonly OperatorDeployment[] = [];
  const crd = await unlessForbidden('CRD', async () => checkCrd(api));
  const running = await unlessForbidden('Operator', async () => {
    operators = await findOperators(api, namespace);
    if (operators.length === 0) return failed('Operator', 'No Deployment found.', 'Install it (docs/installation.md).');
    return (await Promise.all(operators.map(async (operator) => checkOperator(session, operator)))).flat();
  });
  const clusters = await unlessForbidden('RaftClusters', async () => {
    const objects = await api.list(raftClusters, allNamespaces ? {} : { namespace }).catch((error: unknown) => {
      // `checkCrd` reports a missing CRD.
      if (error instanceof KubeError && error.code === 'unknownKind') return undefined;
      throw error;
    });
    if (objects?.length === 0)
      return passed('RaftClusters', `None${allNamespaces ? '' : ` in namespace ${namespace}`}.`);
    const results: CheckResult[] = [];
    const reads = cachedReads(api);
    for (const [name, inNamespace] of Map.groupBy(objects ?? [], ({ metadata }) => metadata.namespace ?? '')) {
      const deleting = (await ifPermitted('the PVCs', listDeletingPvcs(api, name))).value ?? new Set<string>();
      for (const object of inNamespace) {
        const found = [
          ...(await checkRaftCluster(api, object, operators, reads)),
          ...(await checkPvcs(api, object, deleting)),
        ];
        results.push(...found.map((result) => ({ ...result, namespace: name })));
      }
    }
    return results;
  });
  return [...crd, ...running, ...clusters];
}

function isOff({ verdict, isGuarded }: CheckResult): boolean {
  return verdict === 'healthy' && isGuarded === false;
}

/** The steps that enable each guard of each RaftCluster would bury the failures. */
function briefLines(results: readonly CheckResult[]): readonly Line[] {
  const lines = results.flatMap((result) => linesOf(result).slice(0, isOff(result) ? 1 : undefined));
  const namespace = results.find(isOff)?.namespace;
  if (namespace === undefined) return lines;
  const first = step({ kind: 'CheckInstallation', namespace }, { lead: 'For the first, run' });
  return [...lines, '', text`To see how to enable a guard that is off, check its namespace. ${first}`];
}

function linesOf(result: CheckResult): readonly Line[] {
  const { check: name, verdict, message, fix } = result;
  const mark = marks[verdict];
  return [
    {
      lead: [isOff(result) ? 'off'.padEnd(mark.length) : { text: mark, tone: verdict }, ' '],
      body: [text`${name}: ${message}`],
    },
    ...(fix === undefined ? [] : [{ lead: [' '.repeat(mark.length + 1)], body: [text`Fix: ${fix}`] }]),
  ];
}
