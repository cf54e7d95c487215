import { diagnosed } from '../../../api/advice/message.ts';
import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import { evidence, sentences, text } from '../../../api/advice/text.ts';
import { copiesRunbook } from '../../../api/replica-problems.ts';
import { someOf } from '../../../api/text.ts';
import { podsOf } from '../../data/fuller-copies.ts';
import type { CopyDifference } from '../../model/copies.ts';
import type { Context } from '../../state/context.ts';
import { replaceStep } from './repair.ts';

/**
 * For the member `id`, which has a short copy in some of `all`. Without
 * `withCounts`, the message does not change with every write.
 */
export function shortCopyAdvice(
  id: string,
  all: readonly CopyDifference[],
  context: Context,
  withCounts = false,
): Message {
  const own = all.filter(({ short }) => short.includes(id));
  const pod = String(podsOf([id], context)[0]);
  const fuller = someOf(
    podsOf(
      own.flatMap((each) => each.fuller).filter((other) => other !== id),
      context,
    ),
  );
  const names = own.map(({ group, messages }) =>
    withCounts && messages ? `${group} (${messages.get(id)} of ${Math.max(...messages.values())})` : group,
  );
  const state = text`${diagnosed('MessagesMissing', [pod])}Pod ${pod} lacks messages that ${fuller} kept, in ${evidence('the store', someOf(names))}. Clients miss them whenever it leads.`;
  const keep = `Do not restart ${fuller}.`;
  if (own.every(({ isDamaged }) => isDamaged) && !all.some((each) => each.fuller.includes(id)))
    return sentences(state, keep, replaceStep(pod, { purpose: 'To copy them back' }, context));
  const compare = step(
    { kind: 'CompareData', namespace: context.settings.namespace },
    { lead: `A copy with more messages may have missed a deletion, so find out which is right (${copiesRunbook})` },
  );
  return sentences(state, keep, compare);
}
