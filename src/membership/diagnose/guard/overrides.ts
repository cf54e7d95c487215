import { diagnosed } from '../../../api/advice/message.ts';
import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import { formatMilliTime } from '../../../ports/wall-time.ts';
import type { Context } from '../../state/context.ts';

/** What is known without a poll of the store. */
export type Unpolled = Pick<Context, 'facts' | 'settings' | 'traits' | 'memory'>;

const stakesOfLift = {
  quorum: { words: 'quorum', risk: 'MayLoseQuorum' },
  emptyDirs: { words: 'losing quorum and any data in emptyDir volumes', risk: 'MayLoseData' },
  data: { words: 'losing quorum and data', risk: 'MayLoseData' },
} as const;

export type Stakes = keyof typeof stakesOfLift;

export function liftAdvice(context: Unpolled, stakes: Stakes = 'quorum'): Message {
  const { words, risk } = stakesOfLift[stakes];
  const site = siteOf(context);
  return sentences(
    step({ kind: 'LiftGuard', ...site }, { lead: `To lift the guard and risk ${words}, run` }, risk),
    step(
      { kind: 'LiftGuardByHand', ...site },
      { lead: 'Without the plugin:', form: 'bare', tail: '', isWithoutPlugin: true },
      risk,
    ),
  );
}

/** For a message that has room for one command only. */
export function plainLiftAdvice(context: Unpolled, stakes: Stakes): Message {
  const { words, risk } = stakesOfLift[stakes];
  const lead = `To lift the guard and risk ${words}:`;
  return text`${step({ kind: 'LiftGuardByHand', ...siteOf(context) }, { lead, form: 'bare', tail: '' }, risk)}`;
}

/** Undefined unless the controller has work that the guard allows, and the operator has failed to wake it. */
export function describeRefusedWake({ memory, settings: { namespace } }: Unpolled): Message | undefined {
  if (!memory.refusedWake) return undefined;
  const { set, cause, at } = memory.refusedWake;
  const wake = step(
    { kind: 'WakeController', namespace, statefulSet: set, values: [formatMilliTime(at)] },
    { lead: 'To make it retry now, run' },
  );
  return text`${diagnosed('ControllerAsleep', [set])}Kubernetes may take 17 minutes to retry a pod that is no longer held. ${wake} ${cause}`;
}

export function siteOf({ facts, settings }: Pick<Unpolled, 'facts' | 'settings'>) {
  return { namespace: settings.namespace, raftCluster: facts.cluster.name };
}
