import { render } from '../../../api/advice/message.ts';
import type { Message, MessagePart } from '../../../api/advice/message.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import { limits } from '../../../api/limits.ts';
import { withPaths } from '../../../api/links.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';
import type { SymptomPart } from '../../model/explanation.ts';
import { explain } from '../advice/explain.ts';
import type { Draft } from '../advice/explain.ts';

type Form = Draft | MessagePart | SymptomPart;

/** Of several forms, the first that fits is used. */
export type Sentence = Form | readonly Form[] | false | undefined;

/** Leaves out what does not fit in a condition, because half a command is worse than none. The first sentence always stays. */
export function fitted(all: readonly Sentence[], cluster: ClusterAssessment): Message {
  const [first, ...rest] = all
    .flatMap((sentence) => (sentence ? [[sentence].flat()] : []))
    .map((forms) => forms.map((form) => explain(text`${form}`, cluster)));
  return rest.reduce<Message>(
    (message, forms) =>
      sentences(
        message,
        forms.find((form) => withPaths(render(message) + render(form)).length < limits.text),
      ),
    sentences(first?.[0]),
  );
}
