import type { Scenario } from '../scenario.ts';
import { elsewhere } from './64-elsewhere.ts';
import { unbrokenDelay } from './65-unbroken-delay.ts';

/** Members that are absent but not dead. Their steps are timed within the delay, so they get no crashes or hidden events. */
export const absenceScenarios: readonly Scenario[] = [...elsewhere, ...unbrokenDelay];
