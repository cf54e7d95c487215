import { step } from '../../../src/api/advice/step.ts';
import type { Step, Wording } from '../../../src/api/advice/step.ts';

export const site = { namespace: 'db', raftCluster: 'arc' };

/** Renders as "Check `kubectl describe pod POD -n db`." */
export function describing(pod: string, wording: Partial<Wording> = {}): Step {
  return step({ kind: 'DescribePod', namespace: 'db', pods: [pod] }, { lead: 'Check', ...wording });
}
