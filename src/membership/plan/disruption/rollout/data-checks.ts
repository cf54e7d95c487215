import { dataPolicyOf } from '../../../data/policies.ts';
import type { PodFacts } from '../../../model/observation.ts';
import type { Context } from '../../../state/context.ts';
import type { RolloutStep } from '../budget/outdated-pods.ts';
import type { Hold, PodChecks } from './hold.ts';
import type { RolloutContext } from './pod-health.ts';

/** The pod returns with its data, or the store keeps nothing that exists only there. */
export const dataChecks: PodChecks = [
  ['storageKnown', storageKnown],
  ['pvcStays', pvcStays],
  ['noOnlyCopy', noOnlyCopy],
];

function storageKnown({ pod }: RolloutStep, { context }: RolloutContext): Hold | undefined {
  const storage = context.facts.storage?.get(pod.uid);
  if (!storage) return untilReread('wait', `Checking the storage of pod ${pod.name}.`, context);
  if (storage.kind !== 'unknown') return undefined;
  return untilReread('wait', `Cannot check the storage of pod ${pod.name}: ${storage.cause}.`, context);
}

function pvcStays({ pod }: RolloutStep, { context }: RolloutContext): Hold | undefined {
  const storage = context.facts.storage?.get(pod.uid);
  if (storage?.kind !== 'deleting') return undefined;
  const message = `${mayNotSurvive(pod, storage.cause)} The volume is deleted once the pod stops. Back up its data first.`;
  return untilReread('lasting', message, context);
}

/** The only loss that a user can accept for a restart. */
export function noOnlyCopy({ pod }: RolloutStep, { acceptedLosses, context }: RolloutContext): Hold | undefined {
  const volatile = describeVolatile(pod, context);
  const risk = dataPolicyOf(context).stopRisk(pod, volatile !== undefined, context);
  if (!risk) return undefined;
  const message = [volatile ?? [], risk.message].flat().join(' ');
  if (acceptedLosses?.includes(message) === true) return undefined;
  return untilReread(risk.isLasting ? 'lasting' : 'wait', message, context);
}

/** Undefined unless the pod returns with an empty data directory. */
export function describeVolatile(pod: PodFacts, { facts }: Context): string | undefined {
  const storage = facts.storage?.get(pod.uid);
  return storage?.kind === 'volatile' ? mayNotSurvive(pod, storage.cause) : undefined;
}

function mayNotSurvive({ name }: PodFacts, cause: string): string {
  return `The data of pod ${name} may not survive a restart: ${cause}.`;
}

/** Milliseconds until storage and placement are read again. No event reports their changes. */
const rereadAfter = 5000;

function untilReread(kind: Hold['kind'], message: string, { now }: Context): Hold {
  return { kind, message, until: now.monotonic + rereadAfter };
}
