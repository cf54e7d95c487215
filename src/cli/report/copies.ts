/** What a direct query says about copies of a stream that differ. */
import type { Finding } from '../../api/advice/finding.ts';
import type { Message } from '../../api/advice/message.ts';
import { evidence, text } from '../../api/advice/text.ts';
import { messagesMissing } from '../../api/replica-problems.ts';
import { shortCopyAdvice } from '../../membership/diagnose/pods/short-copy.ts';
import type { CopyDifference } from '../../membership/model/copies.ts';
import type { Context } from '../../membership/state/context.ts';
import { certainAmong, isUndecided } from '../../membership/state/copy-history.ts';
import { found, orNoStep } from './findings.ts';

export function copyProblemOf(id: string, context: Context): string | undefined {
  return differencesIn(context).some(({ short }) => short.includes(id)) ? messagesMissing : undefined;
}

/** Undefined if the comparison had a result, or there was nothing to compare. */
export function whyNotCompared({ facts: { copies } }: Context): Message | undefined {
  if (!copies) return undefined;
  const { comparison } = copies;
  if (comparison.kind === 'unknown')
    return text`The copies of the streams were not compared: ${evidence('the store', comparison.cause)}.`;
  return isUndecided(comparison)
    ? 'The copies of a stream were not compared: one is catching up, or could not be read again.'
    : undefined;
}

export function copyFindings(context: Context): readonly Finding[] {
  const failure = whyNotCompared(context);
  if (failure !== undefined)
    return [orNoStep(found('Data', 'DataNotCompared', failure), 'The plugin compares them at each query.')];
  const differences = differencesIn(context);
  return [...new Set(differences.flatMap(({ short }) => short))].map((id) =>
    found('Member', 'MessagesMissing', shortCopyAdvice(id, differences, context, true)),
  );
}

function differencesIn({ facts: { copies } }: Context): readonly CopyDifference[] {
  return copies?.comparison.kind === 'known' ? certainAmong(copies.comparison.differences) : [];
}
