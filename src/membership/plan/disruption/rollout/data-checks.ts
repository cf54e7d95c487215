import { sentences } from '../../../../api/advice/text.ts';
import type { StopRisk } from '../../../data/data-policy.ts';
import { dataPolicyOf } from '../../../data/policies.ts';
import type { CheckTable } from '../../../model/check.ts';
import type { PodFacts } from '../../../model/observation.ts';
import type { Context } from '../../../state/context.ts';
import type { RolloutStep } from '../budget/outdated-pods.ts';
import type { Hold } from './hold.ts';
import { wasNeverLive } from './pod-health.ts';
import type { RolloutContext } from './pod-health.ts';

/** The pod returns with its data, or the store keeps nothing that exists only there. */
export const dataChecks = [
  ['storageKnown', storageKnown],
  ['pvcStays', pvcStays],
  ['noOnlyCopy', noOnlyCopy],
] as const satisfies CheckTable<RolloutStep, RolloutContext, DataHold>;

interface DataHold extends Hold {
  /** The message without its remedy, for a warning. */
  readonly risk: string;
}

function storageKnown({ pod }: RolloutStep, { context }: RolloutContext): DataHold | undefined {
  const storage = context.facts.storage?.get(pod.uid);
  if (!storage) return untilReread('wait', `Checking the storage of pod ${pod.name}.`, context);
  if (storage.kind !== 'unknown') return undefined;
  return untilReread('wait', `Cannot check the storage of pod ${pod.name}: ${storage.cause}.`, context);
}

function pvcStays({ pod }: RolloutStep, { context }: RolloutContext): DataHold | undefined {
  const storage = context.facts.storage?.get(pod.uid);
  if (storage?.kind !== 'deleting') return undefined;
  const message = `${mayNotSurvive(pod, storage.cause)} The volume is deleted once the pod stops. Back up its data first.`;
  return untilReread('lasting', message, context);
}

function noOnlyCopy(step: RolloutStep, rolling: RolloutContext): DataHold | undefined {
  const risks = onlyCopiesOn(step, rolling);
  const risk = risks.find(({ isLasting }) => isLasting) ?? risks[0];
  if (!risk) return undefined;
  const hold = untilReread('wait', risk.message, rolling.context);
  return risk.isLasting
    ? { ...hold, kind: 'lasting', message: sentences(risk.message, risk.remedy), isAcceptable: true }
    : hold;
}

/** Data that may exist only in one pod. */
export interface Loss extends StopRisk {
  /** The pod and what it would lose, however that is worded. */
  readonly key: string;
}

/** What may exist only in the pod, unless a user has accepted its loss. No other loss can be accepted. */
export function onlyCopiesOn({ pod }: RolloutStep, rolling: RolloutContext): readonly Loss[] {
  const { acceptedLosses = [], context } = rolling;
  const volatile = describeVolatile(pod, context);
  return dataPolicyOf(context)
    .stopRisks(pod, volatile !== undefined, context)
    .filter(({ onlyIfOnceLive }) => onlyIfOnceLive !== true || !wasNeverLive(pod, rolling))
    .map((risk) => ({
      ...risk,
      key: JSON.stringify([pod.uid, risk.of]),
      message: [volatile ?? [], risk.message].flat().join(' '),
    }))
    .filter(({ key }) => acceptedLosses.every((loss) => loss.key !== key));
}

/** Undefined unless the pod returns with an empty data directory. */
export function describeVolatile(pod: PodFacts, { facts }: Context): string | undefined {
  const storage = facts.storage?.get(pod.uid);
  return storage?.kind === 'volatile' ? mayNotSurvive(pod, storage.cause) : undefined;
}

/** Its role gives the pod nothing but a copy of the log, as for a reader of Arc. */
export function keepsNoData(pod: PodFacts, { facts }: Context): boolean {
  const storage = facts.storage?.get(pod.uid);
  return storage?.kind === 'volatile' && storage.keepsNoData === true;
}

function mayNotSurvive({ name }: PodFacts, cause: string): string {
  return `The data of pod ${name} may not survive a restart: ${cause}.`;
}

/** Milliseconds until storage and placement are read again. No event reports their changes. */
const rereadAfter = 5000;

function untilReread(kind: Hold['kind'], message: string, { now }: Context): DataHold {
  return { kind, message, risk: message, until: now.monotonic + rereadAfter };
}
