import { step } from '../../../api/advice/step.ts';
import { text } from '../../../api/advice/text.ts';
import type { GuardSymptom } from '../../model/symptoms/guard.ts';
import type { AdviceTable } from './table.ts';

export const guardAdvice: AdviceTable<GuardSymptom> = {
  GuardLifted: (_, { context: { facts, settings } }) => {
    const restore = { kind: 'RestoreGuard', namespace: settings.namespace, raftCluster: facts.cluster.name } as const;
    return text`${step(restore, { lead: 'To enable it again:', form: 'bare', tail: '' })}`;
  },
};
