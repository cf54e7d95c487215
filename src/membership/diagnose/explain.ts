import type { Message, MessagePart } from '../../api/advice/message.ts';
import { fromParts, partsOf } from '../../api/advice/text.ts';
import type { Text } from '../../api/advice/text.ts';
import type { ClusterAssessment } from '../assess/assess.ts';
import type { Symptom, SymptomPart } from '../model/explanation.ts';
import { guardAdvice } from './advice/guard.ts';
import { memberSymptomAdvice } from './advice/members.ts';
import type { AdviceTable } from './advice/table.ts';

/** A message that may still have symptoms in it. */
export type Draft = Text<SymptomPart | MessagePart>;

const advice: AdviceTable<Symptom> = { ...memberSymptomAdvice, ...guardAdvice };

/** Puts the advice for each symptom in its place. */
export function explain(draft: Draft, cluster: ClusterAssessment): Message {
  if (typeof draft === 'string') return draft;
  return fromParts(
    draft.parts.flatMap((part) => {
      if (typeof part === 'string' || part.part !== 'symptom') return part;
      return partsOf<MessagePart>(adviceOn(part.symptom.kind, part.symptom, cluster));
    }),
  );
}

function adviceOn<Kind extends Symptom['kind']>(
  kind: Kind,
  found: Extract<Symptom, { readonly kind: Kind }>,
  cluster: ClusterAssessment,
): Message {
  return advice[kind](found, cluster);
}
