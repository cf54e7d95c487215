import { step } from '../../../api/advice/step.ts';
import type { Wording } from '../../../api/advice/step.ts';
import { fromParts } from '../../../api/advice/text.ts';
import type { ScalingSymptom } from '../../model/symptoms/scaling.ts';
import { scaleTo } from './scale-command.ts';
import type { AdviceTable } from './table.ts';

const sizeWordings = {
  RolloutFinishes: { lead: 'Scale back until the rollout has finished' },
  NonMembersLeave: { condition: 'If they cannot join', lead: 'scale back' },
} as const;

export const scalingAdvice: AdviceTable<ScalingSymptom> = {
  SizeNeeded: ({ need, sizes }, { context }) =>
    fromParts(
      sizes.map(({ statefulSet, replicas }, index) => {
        const words: Wording = index === 0 ? sizeWordings[need] : { lead: ' and', isSequel: true };
        const tail = index < sizes.length - 1 ? '' : '.';
        return step(scaleTo(statefulSet, replicas, context), { ...words, form: 'parentheses', tail });
      }),
    ),
};
