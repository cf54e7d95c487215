import { sentences } from '../../api/advice/text.ts';
import type { CommandOutcome } from '../io/outcome.ts';
import type { Session } from '../kube/session.ts';
import { abort, releaseLeases } from '../replace/end/abort.ts';
import type { Aborted } from '../replace/end/abort.ts';
import { requestStep } from '../replace/request.ts';
import type { Request } from '../replace/request.ts';

/** `replace --abort`. Whatever remains is a finding. */
export async function replaceAbort(session: Session, request: Request): Promise<CommandOutcome> {
  const { terminal, output, namespace } = session;
  const results: Aborted[] = [];
  const unfinished: string[] = [];
  for (const pod of request.pods) {
    const result = await abort(session, pod);
    results.push(result);
    if (!output) terminal.print(result.notes);
    if (!result.isOver) unfinished.push(pod);
  }
  await releaseLeases(session, results);
  const notes = results.flatMap((result) => result.notes);
  const verdict = unfinished.length > 0 ? 'findings' : 'healthy';
  const next = requestStep(
    namespace,
    { ...request, pods: unfinished },
    { condition: 'Unless the pod returns as a member', lead: 'finish it with' },
  );
  const message = verdict === 'healthy' ? 'Done.' : sentences('The replacement cannot be undone completely.', next);
  if (output) terminal.printData({ notes, unfinished, verdict, message }, output);
  else terminal.print([{ text: message, tone: verdict }]);
  return verdict;
}
