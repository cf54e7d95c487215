/** What a direct query says about copies of a stream that differ. */
import type { Finding } from '../../api/advice/finding.ts';
import { evidence, text } from '../../api/advice/text.ts';
import { messagesMissing } from '../../api/replica-problems.ts';
import { shortCopyAdvice } from '../../membership/diagnose/pods/short-copy.ts';
import type { CopyDifference } from '../../membership/model/copies.ts';
import type { Context } from '../../membership/state/context.ts';
import { certainAmong } from '../../membership/state/copy-history.ts';
import { found } from './findings.ts';

export function copyProblemOf(id: string, context: Context): string | undefined {
  return differencesIn(context).some(({ short }) => short.includes(id)) ? messagesMissing : undefined;
}

export function copyFindings(context: Context): readonly Finding[] {
  const comparison = context.facts.copies?.comparison;
  if (comparison?.kind === 'unknown') {
    const message = text`The copies of the streams were not compared: ${evidence('the store', comparison.cause)}.`;
    return [found('Remark', 'DataNotCompared', message)];
  }
  const differences = differencesIn(context);
  return [...new Set(differences.flatMap(({ short }) => short))].map((id) =>
    found('Member', 'MessagesMissing', shortCopyAdvice(id, differences, context, true)),
  );
}

function differencesIn({ facts: { copies } }: Context): readonly CopyDifference[] {
  return copies?.comparison.kind === 'known' ? certainAmong(copies.comparison.differences) : [];
}
