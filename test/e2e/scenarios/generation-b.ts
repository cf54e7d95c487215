import { runsAll } from '../harness/run/selection.ts';
import type { Scenario } from '../harness/scenario.ts';
import {
  gracefulLeave,
  inRangePods,
  leaderGoes,
  quorumLost,
  rollingRestart,
  thereAndBack,
  ungracefulScaleDown,
} from './shared.ts';

/** Scenarios 1 to 7 where only writers vote, and a second StatefulSet runs two non-voting readers. */
export function inGenerationB(): readonly Scenario[] {
  const siblings = [quorumLost, gracefulLeave, leaderGoes, inRangePods, rollingRestart, thereAndBack];
  return [ungracefulScaleDown, ...(runsAll ? siblings : [])].map((scenario) => ({
    ...scenario,
    title: scenario.title.replace(/^(\d+): (.*)$/, '$1B: $2, with two non-voting readers'),
    generation: 'B',
  }));
}
