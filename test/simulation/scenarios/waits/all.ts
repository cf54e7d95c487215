import type { Scenario } from '../scenario.ts';
import { downBeforeHibernation, neverStarts, neverTerminates } from './68-deadlines.ts';

/** Waits that only a user can end. They last too long to be repeated with a crash at every step. */
export const waitScenarios: readonly Scenario[] = [downBeforeHibernation, neverStarts, neverTerminates];
