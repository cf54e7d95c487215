import type { Message, MessagePart } from '../../../api/advice/message.ts';
import { text } from '../../../api/advice/text.ts';
import type { Text } from '../../../api/advice/text.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';
import type { Symptom, SymptomPart } from '../../model/explanation.ts';
import { dataAdvice } from './data.ts';
import { adviceOnFact } from './driver-facts.ts';
import { guardAdvice } from './guard.ts';
import { loginAdvice } from './login.ts';
import { memberSymptomAdvice } from './members.ts';
import { problemAdvice } from './problems.ts';
import { removalAdvice } from './removal.ts';
import { scalingAdvice } from './scaling.ts';
import type { AdviceTable } from './table.ts';

/** A message that may still have symptoms in it. */
export type Draft = Text<SymptomPart | MessagePart>;

const advice: AdviceTable<Symptom> = {
  ...memberSymptomAdvice,
  ...problemAdvice,
  ...guardAdvice,
  ...loginAdvice,
  ...removalAdvice,
  ...scalingAdvice,
  ...dataAdvice,
  DriverReports: ({ fact }, { context }) => adviceOnFact(fact, context.settings.namespace),
};

/** Puts the advice for each symptom in its place. */
export function explain(draft: Draft, cluster: ClusterAssessment): Message {
  if (typeof draft === 'string') return draft;
  return draft.parts.reduceRight<Message>((rest, part) => {
    if (typeof part === 'string' || part.part !== 'symptom') return text`${part}${rest}`;
    return text`${adviceOn(part.symptom.kind, part.symptom, cluster, rest)}${rest}`;
  }, '');
}

function adviceOn<Kind extends Symptom['kind']>(
  kind: Kind,
  found: Extract<Symptom, { readonly kind: Kind }>,
  cluster: ClusterAssessment,
  rest: Message,
): Message {
  return advice[kind](found, cluster, rest);
}
