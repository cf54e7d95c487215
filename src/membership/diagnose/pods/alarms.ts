import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import type { Step } from '../../../api/advice/step.ts';
import { sentences } from '../../../api/advice/text.ts';
import type { Alarm } from '../../model/evidence.ts';
import type { Settings } from '../../model/settings.ts';

/** The state, cause and remedy of each of etcd's alarms. `hasReplacement`: the caller adds the step for a corrupt member. */
export function alarmAdvice(alarms: readonly Alarm[], { namespace }: Settings, hasReplacement: boolean): Message {
  return sentences(
    ...alarms.map(({ name, members }) => {
      const where = members.length > 0 ? ` on member ${members.join(', ')}` : '';
      return sentences(
        `etcd raised the ${name} alarm${where}${consequences[name] ?? ''}.`,
        remedy(name, namespace, hasReplacement),
      );
    }),
  );
}

const consequences: Readonly<Record<string, string>> = {
  NOSPACE: ' and rejects writes',
  CORRUPT: ' and rejects reads and writes',
};

const makeSpace =
  'Compact and defragment, or raise --quota-backend-bytes (if the pods are not Ready, with a readiness probe on ' +
  '/health?exclude=NOSPACE in the same change)';

function remedy(alarm: string, namespace: string, hasReplacement: boolean): Step | string {
  const replace = 'Replace the corrupt member or restore a snapshot, then disarm the alarm';
  if (alarm === 'CORRUPT')
    return hasReplacement ? `${replace}.` : step({ kind: 'RecoverData', namespace }, { lead: replace });
  const condition = alarm === 'NOSPACE' ? makeSpace : 'Fix its cause';
  return step({ kind: 'DisarmEtcdAlarms', namespace }, { condition, lead: 'then run' });
}
