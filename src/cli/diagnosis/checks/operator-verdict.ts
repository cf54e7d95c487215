/** The operator knows the store's history, which one query cannot show. So the plugin's verdict is never the better one. */
import { step } from '../../../api/advice/step.ts';
import type { Condition } from '../../../api/conditions.ts';
import type { CommandOutcome } from '../../io/outcome.ts';
import { worstOf } from '../../io/outcome.ts';
import { conditionOf } from '../report.ts';
import type { DraftReport } from '../report.ts';
import type { StoredCluster } from '../stored-cluster.ts';
import { quoted } from '../stored-findings.ts';

export function withOperatorVerdict(diagnosis: DraftReport, cluster: StoredCluster | undefined): DraftReport {
  // The operator has no verdict while it is suspended.
  if (!cluster || cluster.spec.suspend || diagnosis.staleness) return diagnosis;
  const condition = conditionOf(cluster.status, 'Stalled') ?? conditionOf(cluster.status, 'Ready');
  if (!condition) return diagnosis;
  const own = worstOf(diagnosis.headlines.map(({ verdict }) => verdict));
  const verdict = worstOf([own, verdictIn(condition)]);
  if (verdict === own) return diagnosis;
  const { namespace, headlines, findings } = diagnosis;
  const { reason, message } = condition;
  const recheck = step(
    { kind: 'Reconcile', namespace, raftCluster: cluster.name },
    { lead: 'For its current verdict and advice, run' },
  );
  const finding = quoted('Access', reason, message);
  const isExplained = findings.some(({ cause }) => cause === reason);
  return {
    ...diagnosis,
    headlines: [{ verdict, text: `The operator reports ${reason}.` }, ...headlines],
    findings: isExplained ? findings : [...findings, { ...finding, steps: [recheck] }],
  };
}

/** A store that is Ready but not Healthy may only be changing. */
function verdictIn({ type, status, reason }: Condition): CommandOutcome {
  if (type === 'Stalled' || status === 'False' || reason === 'QuorumLost') return 'findings';
  return status === 'True' && reason === 'Healthy' ? 'healthy' : 'unknown';
}
