import type { Message } from '../../../api/advice/message.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';

/** The advice for each kind of symptom. */
export type AdviceTable<Symptoms extends { readonly kind: string }> = {
  readonly [Kind in Symptoms['kind']]: (
    symptom: Extract<Symptoms, { readonly kind: Kind }>,
    cluster: ClusterAssessment,
    /** What follows in the same message. */
    rest: Message,
  ) => Message;
};
