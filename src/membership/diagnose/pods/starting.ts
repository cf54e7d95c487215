import { diagnosed } from '../../../api/advice/message.ts';
import type { Message } from '../../../api/advice/message.ts';
import { text } from '../../../api/advice/text.ts';
import { desiredPods, whyNotRunning } from '../../views/not-running.ts';
import type { PodEvidence } from '../../views/not-running.ts';
import { notRunningAdvice } from './not-running.ts';

/** For a store in a cold start, which needs a user only if Kubernetes keeps failing to run a pod. */
export function startingAdvice(evidence: PodEvidence): Message {
  const notRunning = desiredPods(evidence).flatMap((pod) => whyNotRunning(pod, evidence) ?? []);
  const pod = notRunning.find(({ isStuck }) => isStuck) ?? notRunning[0];
  return text`${diagnosed('Starting')}${pod ? notRunningAdvice(pod, 'If this lasts, run', evidence) : ''}`;
}
