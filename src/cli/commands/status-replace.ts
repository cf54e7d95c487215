import type { Message } from '../../api/advice/message.ts';
import { text } from '../../api/advice/text.ts';
import type { StoreFlags, Targets } from '../io/arguments.ts';
import { verbatim } from '../io/layout.ts';
import type { CommandOutcome } from '../io/outcome.ts';
import type { Line } from '../io/terminal.ts';
import type { Session } from '../kube/session.ts';
import { previewReplacement } from '../replace/plan/preview.ts';
import type { Replacement } from '../replace/plan/preview.ts';
import { readSubject } from '../replace/read/subject.ts';
import { inspectTarget, targetWords } from '../replace/read/target.ts';
import { dataOf } from '../report/data.ts';
import { diagnoseStore } from '../diagnosis/checks/diagnose-store.ts';

export interface PreviewFlags extends StoreFlags {
  readonly replace?: string;
  readonly acceptDataLoss?: true;
}

/** Previews `replace`, and changes nothing. The verdict is that of the preview alone: a broken pod is the reason to run it. */
export async function statusReplace(
  session: Session,
  targets: Targets,
  pod: string,
  flags: PreviewFlags,
): Promise<CommandOutcome> {
  const { terminal, namespace, output } = session;
  const inspection = await inspectTarget(session, targets, flags);
  const report = await diagnoseStore(session, { inspection }, { isQuick: true });
  const request = { store: targetWords(targets, flags), pods: [pod], scriptJoins: false };
  const subject = await readSubject(session, inspection, pod, request);
  const replacement = previewReplacement(subject, flags.acceptDataLoss === true, output !== undefined);
  if (output) terminal.printData({ ...dataOf(report), replacement }, output);
  else
    terminal.print([
      [`${namespace}/${targets.names[0]}: `, { text: report.summary, tone: report.verdict }],
      '',
      ...textOf(replacement),
    ]);
  return replacement.verdict;
}

function textOf({ summary, verdict, notes, commands }: Replacement<Message>): readonly Line[] {
  const steps = commands.flatMap((command) => [
    '',
    'Nothing was changed. To replace it, run:',
    verbatim(text`  ${command}`),
  ]);
  return [{ text: summary, tone: verdict }, ...notes, ...steps];
}
