/** What a direct query says about copies of a stream that differ. */
import type { Finding } from '../../api/advice/finding.ts';
import type { Message } from '../../api/advice/message.ts';
import { evidence, text } from '../../api/advice/text.ts';
import { messagesMissing } from '../../api/replica-problems.ts';
import { shortCopyAdvice } from '../../membership/diagnose/pods/short-copy.ts';
import { comparisonFailureOf } from '../../membership/model/copies.ts';
import type { CopyDifference } from '../../membership/model/copies.ts';
import type { Context } from '../../membership/state/context.ts';
import { found, orNoStep } from './findings.ts';
import { isHealthy } from './report.ts';
import type { DraftReport } from './report.ts';

export function copyProblemOf(id: string, context: Context): string | undefined {
  const isShort = differencesIn(context).some(({ short }) => short.includes(id));
  return isShort && context.raft.live.has(id) ? messagesMissing : undefined;
}

/** Undefined if the comparison had a result, or there was nothing to compare. */
export function whyNotCompared({ facts: { copies } }: Context): Message | undefined {
  const cause = copies && comparisonFailureOf(copies.comparison);
  return cause && text`The copies of the streams were not compared: ${evidence('the store', cause)}.`;
}

export function copyFindings(context: Context): readonly Finding[] {
  const differences = differencesIn(context);
  const short = [...new Set(differences.flatMap((each) => each.short))].filter((id) => context.raft.live.has(id));
  const findings = short.map((id) =>
    found('Member', 'MessagesMissing', shortCopyAdvice(id, differences, context, true)),
  );
  const failure = whyNotCompared(context);
  if (failure === undefined) return findings;
  return [...findings, orNoStep(found('Data', 'DataNotCompared', failure), 'The plugin compares them at each query.')];
}

/** For a RaftCluster that could not be read. It may record a difference in any stream that this query left undecided. */
export function withUnreadDifferences(diagnosis: DraftReport, { facts: { copies } }: Context): DraftReport {
  if (copies?.comparison.kind !== 'known' || !isHealthy(diagnosis)) return diagnosis;
  const { uncompared = [], reporters } = copies.comparison;
  if (uncompared.length === 0 && reporters.length >= copies.processes.size) return diagnosis;
  const message =
    'Some copies were not compared, and the RaftCluster, which records earlier differences, could not be read.';
  const finding = orNoStep(found('Data', 'DataNotCompared', message), 'The plugin reads it at each query.');
  return {
    ...diagnosis,
    headlines: [{ verdict: 'unknown', text: 'Cannot compare the copies of the streams.' }, ...diagnosis.headlines],
    findings: [finding, ...diagnosis.findings],
  };
}

function differencesIn({ memory }: Context): readonly CopyDifference[] {
  return memory.copies?.differences ?? [];
}
