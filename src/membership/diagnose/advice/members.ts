import { diagnosed } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import { text } from '../../../api/advice/text.ts';
import { crashLoop } from '../../model/pod-problem.ts';
import type { MemberSymptom } from '../../model/symptoms/members.ts';
import type { AdviceTable } from './table.ts';

export const memberSymptomAdvice: AdviceTable<MemberSymptom> = {
  PodNotRunning: ({ pod, reason }, { context: { settings } }) => {
    const kind = reason === crashLoop ? 'ShowPreviousLog' : 'DescribePod';
    const details = step({ kind, namespace: settings.namespace, pods: [pod] }, { lead: 'Check' });
    return text`${diagnosed('PodNotRunning', [pod])}${details}`;
  },
};
