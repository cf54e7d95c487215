/** What the operator and the plugin both know about `kubectl raft replace`. */
import type { Message } from './message.ts';
import { step } from './step.ts';
import { sentences } from './text.ts';

/** Keeps a deleted pod Terminating. Only the plugin adds and removes it. */
export const holdFinalizer = 'raftcluster.dev/replacement';

export function describeHold(pod: string): string {
  return `Finalizer ${holdFinalizer} holds pod ${pod}.`;
}

export function describeLearner(pod: string): string {
  return `Pod ${pod} is a learner that has not been promoted.`;
}

/** The second step is a sequel, so that a screen with room for one step shows both. */
export function continueOrAbort(
  names: { readonly namespace: string; readonly raftCluster: string; readonly pods: string[] },
  run: 'stopped' | 'unknown',
): Message {
  return sentences(
    step(
      { kind: 'ReplaceMember', ...names },
      run === 'stopped'
        ? { lead: 'To continue the replacement, run' }
        : { condition: 'If the replacement was interrupted', lead: 'continue it with' },
    ),
    step({ kind: 'AbortReplacement', ...names }, { lead: 'To give up instead, run', isSequel: true }),
  );
}
