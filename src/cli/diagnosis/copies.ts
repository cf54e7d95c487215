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

function differencesIn({ memory }: Context): readonly CopyDifference[] {
  return memory.copies?.differences ?? [];
}
