import type { Scenario } from '../scenario.ts';
import { evictionScenarios } from './50-evictions.ts';
import { ownStepScenarios } from './51-own-steps.ts';
import { rolloutScenarios } from './52-rollouts.ts';
import { wayOutScenarios } from './53-way-out.ts';
import { limitScenarios } from './54-limits.ts';
import { holdScenarios } from './55-holds.ts';
import { fixScenarios } from './56-fixes.ts';
import { harmScenarios } from './57-no-harm.ts';
import { noQuorumScenarios } from './58-no-quorum.ts';
import { bypassScenarios } from './59-bypass.ts';
import { lettingGoScenarios } from './66-letting-go.ts';

/** The scenarios of the disruption guard. */
export const disruptionScenarios: readonly Scenario[] = [
  ...evictionScenarios,
  ...ownStepScenarios,
  ...rolloutScenarios,
  ...wayOutScenarios,
  ...limitScenarios,
  ...holdScenarios,
  ...fixScenarios,
  ...harmScenarios,
  ...noQuorumScenarios,
  ...bypassScenarios,
  ...lettingGoScenarios,
];
